import { breakItId, breakItPath } from "@/lib/contract/break-it";
import { breakItSuite } from "@/lib/grader/server/suite";
import { type ChosenBreakIt, ownBug, submittedLab } from "../break-it";
import { admitToBreakIt } from "../break-it-access";
import type { Gradable } from "./gradable";
import { isCostlyRun } from "./lab";

/** A test is graded against the bug that its id names, or else against its sender's own bug. */
export function gradableBreakIt({ exercise, bug }: ChosenBreakIt): Gradable {
  const lab = submittedLab(exercise, breakItId(exercise.lab, bug?.number));
  const { id, version, title, groups, tests } = lab;
  return {
    id,
    version,
    title,
    groups,
    tests,
    kind: "break-it",
    page: breakItPath(exercise.lab, bug?.number),
    // A test can import the faulty version, and print what it learns into its report.
    async admit(viewer) {
      await admitToBreakIt(viewer, exercise, bug ?? "own");
    },
    submittable: () => lab,
    async grade(pool, job, sender) {
      const faulty = bug ?? (sender && (await ownBug(sender.db, sender.userId, exercise)));
      // Without a suite, the pool reports a failure of the site.
      const suite = faulty && breakItSuite(exercise, faulty, id);
      return pool.grade({ ...job, lab: id, ...(suite && { suite }) });
    },
    isCostly: (report) => isCostlyRun(report, exercise.fuel),
  };
}
