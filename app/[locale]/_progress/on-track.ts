/** Where the reader is on their track, and what they are offered at its end. */
import type { NextAction, StepReference } from "@/lib/contract/track";
import { fill } from "@/lib/i18n/fill";
import type { LabOnTrack } from "@/lib/ui/workspace/types";
import {
  chosenTrack,
  isDone,
  nextOnTrack,
  nextStep,
  stepsOf,
  type Learner,
  type Step,
  type StudyPlan,
} from "./next-step";
import { stepLink } from "./step-link";

/** The lesson, lab, mission or exercise whose page is open. */
type Here = Pick<StepReference, "kind" | "id">;

/** The steps of the chosen track. Each is a lesson, a mission, an exercise, or some stages of a lab. */
function trackSteps(plan: StudyPlan, learner: Learner): Step[][] {
  const all = stepsOf(plan);
  const steps = chosenTrack(plan, learner)?.steps ?? [];
  return steps.map((indexes) => indexes.flatMap((index) => all[index] ?? []));
}

const isAt = (parts: readonly Step[], here: Here): boolean =>
  parts.some(({ kind, id }) => kind === here.kind && id === here.id);

const areDone = (parts: readonly Step[], learner: Learner): boolean =>
  parts.every((part) => isDone(part, learner));

/** The main action for a reader who has finished their track. A page that is not on the track follows the course instead. */
export function trackEnding(
  plan: StudyPlan,
  learner: Learner,
  here?: Here,
): NextAction | undefined {
  const track = chosenTrack(plan, learner);
  if (!track || nextOnTrack(plan, learner)) return undefined;
  if (here && !trackSteps(plan, learner).some((parts) => isAt(parts, here))) return undefined;
  const { words, locale } = plan;
  const inCourse = nextStep(plan, learner);
  const added = track.added?.flatMap((index) => stepsOf(plan)[index] ?? []);
  const fresh = added?.find((step) => !isDone(step, learner));
  const toFresh = fresh && { label: fill(words.newStep, { name: fresh.title }), href: fresh.href };
  return {
    finished: fill(words.finished, { title: track.title }),
    label: track.finale ? words.finale : words.anotherTrack,
    href: track.finale ?? `/${locale}/course#tracks`,
    other: toFresh ?? (inCourse && { label: words.wholeCourse, href: inCourse.href }),
  };
}

/** The next step or the track's ending. A reader who has done the last step but skipped others is also offered the finale. */
export function nextAction(plan: StudyPlan, learner: Learner, here?: Here): NextAction | undefined {
  const ending = trackEnding(plan, learner, here);
  if (ending) return ending;
  const link = stepLink(plan, nextStep(plan, learner));
  const finale = chosenTrack(plan, learner)?.finale;
  const last = trackSteps(plan, learner).at(-1) ?? [];
  const isAtEnd = here && isAt(last, here) && areDone(last, learner);
  if (!link || !finale || !isAtEnd) return link;
  return { ...link, other: { label: plan.words.finale, href: finale } };
}

/** The place of a lab, or of its exercise, on the chosen track. If the track returns to the lab, the earlier step counts until the reader gets to the later one. */
export function labOnTrack(
  plan: StudyPlan,
  learner: Learner,
  id: string,
  kind: "lab" | "break-it" = "lab",
): LabOnTrack | undefined {
  const steps = trackSteps(plan, learner);
  const visits = steps.filter((parts) => isAt(parts, { kind, id }));
  const next = nextOnTrack(plan, learner);
  const isReached = (parts: Step[]) =>
    parts.some(({ key }) => key === next?.key) ||
    areDone(steps[steps.indexOf(parts) - 1] ?? [], learner);
  const current = visits.findLast(
    (parts, index) =>
      index === 0 || (areDone(visits.slice(0, index).flat(), learner) && isReached(parts)),
  );
  if (!current) return undefined;
  return {
    number: steps.indexOf(current) + 1,
    isDone: areDone(current, learner),
  };
}
