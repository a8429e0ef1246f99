import type { FinaleLab } from "@/cluster/ui/finale/services";
import { isStepDone, type TrackProgress } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import type { LabOutline } from "./finale-setup";

/** Links to a lab, and to the first stage that the reader still needs to make its part their own. */
export function linkToLab(
  { id, title, stages, needed }: LabOutline,
  progress: TrackProgress,
  locale: Locale,
): Omit<FinaleLab, "isOptional"> {
  const href = `/${locale}/labs/${id}`;
  const next = stages
    .filter((stage) => needed.includes(stage.id))
    .find((stage) => !isStepDone({ kind: "lab", id, stages: [stage] }, progress));
  return { title, href, next: next && { label: next.title, href: `${href}#stage-${next.id}` } };
}
