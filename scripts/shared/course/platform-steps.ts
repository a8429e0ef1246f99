/** Chooses the steps of a checkout's build that a course's site needs. */
import { outdatedSteps, type OutdatedStep, type Step } from "../../build-tools/run-steps";
import { createScriptRunner } from "../../build-tools/steps";

/**
 * These steps serve only the built-in lessons and labs. The step "labs" is not among them, because
 * it also builds the grader, and the cluster needs those labs' code.
 */
const builtInCourseSteps = ["lessons", "lab-tests", "mistakes"];

/** @param isRemix whether the course uses any part of the built-in one. It is called only if that matters */
export async function listDueSteps(
  checkout: string,
  steps: readonly Step[],
  isRemix: () => Promise<boolean>,
): Promise<OutdatedStep[]> {
  const others = steps.filter(({ name }) => ![...builtInCourseSteps, "server"].includes(name));
  const server = steps.find(({ name }) => name === "server");
  if (!server) return outdatedSteps(checkout, steps);

  const smallServer = restrictServerStep(server, others);
  const due = outdatedSteps(checkout, [...steps, smallServer]);
  const dueAmong = (wanted: readonly Step[]) => due.filter(({ step }) => wanted.includes(step));

  if (dueAmong(steps).length === 0 || (await isRemix())) return dueAmong(steps);
  return dueAmong([...others, smallServer]);
}

/**
 * Copies only the results of `others`, because the rest may be left from a preview with drafts.
 * It keeps its name, so a build with one form of the step makes the other form due.
 */
function restrictServerStep(server: Step, others: readonly Step[]): Step {
  const published = others
    .flatMap(({ makes }) => makes)
    .filter((made) => made.startsWith("public/"));

  return {
    ...server,
    after: server.after.filter((name) => !builtInCourseSteps.includes(name)),
    run: createScriptRunner("server.ts", ...published),
  };
}
