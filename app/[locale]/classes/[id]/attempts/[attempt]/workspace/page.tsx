import { notFound } from "next/navigation";
import type { ReactNode } from "react";
import { getAttempt } from "@/lib/classes/reports/attempts";
import * as messages from "@/lib/i18n/messages/class-help";
import { getAttemptPath } from "../../../../_parts/attempt-path";
import {
  createTitleMetadata,
  hideIfForbidden,
  openClass,
  type PageProps,
} from "../../../../_parts/open-page";
import { renderStudentCopy } from "../../../../_parts/student-copy";

export const generateMetadata = createTitleMetadata((_t, locale) => messages[locale].copy.title);

/** For the staff: a submission in the workspace. With `?test=`, it opens on that test. */
export default async function AttemptCopyPage(
  props: PageProps<"id" | "attempt">,
): Promise<ReactNode> {
  const { attempt: id } = await props.params;
  const page = await openClass(props, `/attempts/${id}/workspace`);
  const { student, attempt, files, report } = await hideIfForbidden(getAttempt(page.scope, id));
  const back = {
    href: page.base + getAttemptPath(id),
    label: messages[page.locale].copy.toSubmission,
  };
  const code = { lab: attempt.lab, files, test: page.query["test"], seed: report.seed };
  return (await renderStudentCopy(page, { ...code, student, back })) ?? notFound();
}
