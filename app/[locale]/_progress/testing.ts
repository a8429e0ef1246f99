import { breakItId } from "@/lib/contract/break-it";
import { groupEvidence } from "@/lib/contract/evidence";
import { passesOf } from "@/lib/contract/testing";
import { anybody } from "@/lib/progress/client/reader";
import { nextOwnStep, stepsOf, type Learner, type Step, type StudyPlan } from "./next-step";

export const newLearner: Learner = { ...anybody, track: "" };

/** The learner after finishing the step with this key, one millisecond after the last one. */
export function finish(learner: Learner, key: string): Learner {
  const [kind, id = ""] = key.split(":");
  const ofLab = kind === "break-it" ? breakItId(id, 1) : id;
  const added = passesOf({ stages: [kind === "mission" ? `cluster/${id}` : ofLab] });
  return {
    ...learner,
    ...(kind === "lesson"
      ? { lessons: [...learner.lessons, id] }
      : {
          evidence: groupEvidence([...Object.entries(learner.evidence), ...Object.entries(added)]),
        }),
    recent: [...new Set([key.replace(/\/.*/, ""), ...learner.recent])].slice(0, 5),
    doneAt: learner.doneAt + 1,
  };
}

/** The steps of a learner who always does what is suggested, until nothing is. */
export function follow(plan: StudyPlan, from = newLearner): Step[] {
  const steps: Step[] = [];
  const count = stepsOf(plan).length;
  let learner = from;
  for (let step = nextOwnStep(plan, learner); step; step = nextOwnStep(plan, learner)) {
    if (steps.push(step) > count) throw new Error(`${step.key} is suggested again`);
    learner = finish(learner, step.key);
  }
  return steps;
}
