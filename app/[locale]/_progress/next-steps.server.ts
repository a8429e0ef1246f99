import type { Viewer } from "@/lib/auth";
import { getCourse } from "@/lib/content";
import { stepKey, type StepLink } from "@/lib/contract/track";
import { database } from "@/lib/db";
import type { Locale } from "@/lib/i18n/locales";
import { parseTrack, trackItemKey } from "@/lib/progress/client/items/track-item";
import { readItemText } from "@/lib/progress/items";
import { getClasswork } from "@/lib/site/classwork";
import { accountDone } from "./account-done.server";
import { chosenTrack, isLedByClass, type Learner } from "./next-step";
import { nextAction } from "./on-track";
import { planWithFormerSteps } from "./study-plan";

interface TerminalStep extends StepLink {
  /** The title of the track on which this is the next step. */
  readonly track?: string;
}

/** The viewer's next step after a pass in a lab, if there is one. Installed commands expect a list. */
export async function listNextSteps(
  viewer: Viewer,
  lab: string,
  locale: Locale,
): Promise<TerminalStep[]> {
  const [course, { read, evidence }, classwork, trackItem] = await Promise.all([
    getCourse(locale),
    accountDone(viewer),
    getClasswork(viewer),
    readItemText(database(), viewer, trackItemKey),
  ]);
  const learner: Learner = {
    lessons: read,
    evidence,
    lab,
    recent: [stepKey("lab", lab)],
    editedAt: 0,
    doneAt: Date.now(),
    track: parseTrack(trackItem).id,
    classwork: classwork ?? undefined,
  };
  const plan = planWithFormerSteps(course, locale);
  const next = nextAction(plan, learner, { kind: "lab", id: lab });
  if (!next) return [];

  const track = isLedByClass(learner) ? undefined : chosenTrack(plan, learner)?.title;
  return [{ label: next.label, href: next.href, ...(track && { track }) }];
}
