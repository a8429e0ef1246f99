import type { Viewer } from "@/lib/auth";
import { getCourse } from "@/lib/content";
import { stepKey, type StepLink } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import { getClasswork } from "@/lib/site/classwork";
import { accountDone } from "./account-done.server";
import { isLedByClass, stepsAt, type Learner, type StudyPlan } from "./next-step";
import { nextAction } from "./on-track";
import { planWithFormerSteps } from "./study-plan";

interface TerminalStep extends StepLink {
  /** The title of the track on which this is the next step. */
  readonly track?: string;
}

/** The viewer's next steps after a pass in a lab, from what their account knows. */
export async function listNextSteps(
  viewer: Viewer,
  lab: string,
  locale: Locale,
): Promise<TerminalStep[]> {
  const [course, { read, evidence }, classwork] = await Promise.all([
    getCourse(locale),
    accountDone(viewer),
    getClasswork(viewer),
  ]);
  const learner: Learner = {
    lessons: read,
    evidence,
    lab,
    recent: [stepKey("lab", lab)],
    editedAt: 0,
    doneAt: Date.now(),
    track: "",
    classwork: classwork ?? undefined,
  };
  return listStepsAfterLab(planWithFormerSteps(course, locale), learner, lab);
}

/** Only a browser knows the chosen track, so each track with this lab adds its own next step, if that is another one. */
function listStepsAfterLab(plan: StudyPlan, learner: Learner, lab: string): TerminalStep[] {
  const hasLab = (steps: readonly number[]): boolean =>
    stepsAt(plan, steps).some(({ kind, id }) => kind === "lab" && id === lab);
  const tracks = Object.keys(plan.tracks).filter((id) => plan.tracks[id]?.steps.some(hasLab));

  const steps: TerminalStep[] = [];
  for (const track of isLedByClass(learner) ? [""] : ["", ...tracks]) {
    const next = nextAction(plan, { ...learner, track }, { kind: "lab", id: lab });
    if (!next || next.href === steps.find((step) => !step.track)?.href) continue;

    const title = plan.tracks[track]?.title;
    steps.push({ label: next.label, href: next.href, ...(title && { track: title }) });
  }
  return steps;
}
