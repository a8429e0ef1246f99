import type { ReactNode } from "react";
import { solutionPolicies, type SolutionPolicy } from "@/lib/contract/exam";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import { Choice } from "../../../_parts/fields.client";

export function SolutionsChoice({
  locale,
  current,
}: {
  locale: Locale;
  current: SolutionPolicy;
}): ReactNode {
  const { label, policies } = messages[locale].solutions;
  const options = solutionPolicies.map((value) => ({ value, label: policies[value] }));
  return <Choice name="solutions" label={label} options={options} defaultValue={current} />;
}
