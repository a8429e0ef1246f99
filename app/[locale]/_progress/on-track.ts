/** Where the reader is on their track, and what they are offered at its end. */
import {
  trackSummaryPath,
  type NextAction,
  type StepLink,
  type StepReference,
} from "@/lib/contract/track";
import { fill } from "@/lib/i18n/fill";
import type { LabOnTrack } from "@/lib/ui/workspace/types";
import {
  chosenTrack,
  isDone,
  isLedByClass,
  isSamePage,
  nextOnTrack,
  nextStep,
  stepsAt,
  type Learner,
  type Step,
  type StudyPlan,
} from "./next-step";
import { stepLink } from "./step-link";
import { computeTrackStatus } from "./track-status";

/** The lesson, lab, mission or exercise whose page is open. */
type OpenPage = Pick<StepReference, "kind" | "id">;

/** The steps of the chosen track. Each is a lesson, a mission, an exercise, or some stages of a lab. */
function trackSteps(plan: StudyPlan, learner: Learner): Step[][] {
  const steps = chosenTrack(plan, learner)?.steps ?? [];
  return steps.map((indexes) => stepsAt(plan, indexes));
}

const isAt = (parts: readonly Step[], openPage: OpenPage): boolean =>
  parts.some((part) => isSamePage(part, openPage));

const areDone = (parts: readonly Step[], learner: Learner): boolean =>
  parts.every((part) => isDone(part, learner));

function linkToSummary({ locale, words }: StudyPlan, track: string): StepLink {
  return { label: words.summary, href: trackSummaryPath(locale, track) };
}

/** The link after the chosen track's last step, to its demonstration or finale, or else to its summary. */
function linkToEnd(plan: StudyPlan, learner: Learner): NextAction {
  const ending = chosenTrack(plan, learner)?.ending;
  const summary = linkToSummary(plan, learner.track);
  return ending && !ending.isStep ? { ...ending, other: summary } : summary;
}

/** The main action for a reader who has finished their track, and has no work due. A page that is not on the track follows the course instead. */
export function trackEnding(
  plan: StudyPlan,
  learner: Learner,
  openPage?: OpenPage,
): NextAction | undefined {
  const track = chosenTrack(plan, learner);
  if (!track || isLedByClass(learner)) return undefined;
  const { isFinished, firstLeft } = computeTrackStatus(plan, learner, learner.track);
  if (!isFinished) return undefined;
  if (openPage && !trackSteps(plan, learner).some((parts) => isAt(parts, openPage)))
    return undefined;
  const { words } = plan;
  const main = linkToEnd(plan, learner);
  const toNew = firstLeft && {
    label: fill(words.newStep, { name: firstLeft.title }),
    href: firstLeft.href,
  };
  return {
    ...main,
    finished: fill(words.finished, { title: track.title }),
    other: toNew ?? main.other,
  };
}

/** The link to the reader's own track, beside a main action that leads to other, assigned work. */
export function linkToOwnTrack(plan: StudyPlan, learner: Learner): StepLink | undefined {
  const assigned = nextStep(plan, learner);
  const own = nextOnTrack(plan, learner);
  if (!assigned || !own || isSamePage(assigned, own)) return undefined;
  return { label: fill(plan.words.ownTrack, { name: own.name }), href: own.href };
}

/** The next step or the track's ending. The last step leads to the ending, also if earlier steps are left. */
export function nextAction(
  plan: StudyPlan,
  learner: Learner,
  openPage?: OpenPage,
): NextAction | undefined {
  if (isLedByClass(learner)) {
    const assigned = stepLink(plan, nextStep(plan, learner));
    return assigned && { ...assigned, other: linkToOwnTrack(plan, learner) };
  }

  const finished = trackEnding(plan, learner, openPage);
  if (finished) return finished;
  const last = trackSteps(plan, learner).at(-1) ?? [];
  if (openPage && isAt(last, openPage) && areDone(last, learner)) return linkToEnd(plan, learner);
  const link = stepLink(plan, nextStep(plan, learner));
  const ending = chosenTrack(plan, learner)?.ending;
  return link && link.href === ending?.href ? { ...link, label: ending.label } : link;
}

/**
 * The link from a demonstration to the summary of a track that ends with it. A lab also offers its
 * demonstration earlier, so the reader must have reached the track's end.
 */
export function linkAfterEnding(
  plan: StudyPlan,
  learner: Learner,
  href: string,
): StepLink | undefined {
  const reached = Object.keys(plan.tracks).filter((id) => {
    if (plan.tracks[id]?.ending?.href !== href) return false;
    const { isFinished, steps } = computeTrackStatus(plan, learner, id);
    return isFinished || steps.at(-1) === "done";
  });
  const track = reached.find((id) => id === learner.track) ?? reached[0];
  return track === undefined ? undefined : linkToSummary(plan, track);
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
