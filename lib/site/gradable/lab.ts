import { secrets } from "@/lib/config";
import type { LabManifest } from "@/lib/contract/lab";
import { hasAttempted, withOpenProblem } from "@/lib/contract/open-problem";
import type { Report } from "@/lib/contract/report";
import { isLimitStop } from "@/lib/contract/report-stops";
import { listSplitStages } from "@/lib/contract/split-stages";
import { gradeLab } from "@/lib/grader/server/grade-lab";
import type { Gradable } from "./gradable";
import { unseenSeed } from "./unseen-seed";

/** Whether a run reached a limit, or used more than half of its fuel. */
export function isCostlyRun(
  run: Pick<Report, "stop" | "stops" | "fuel">,
  fuelLimit: number,
): boolean {
  // Beside a compile error, only `stops` has the limit.
  return isLimitStop(run.stops?.[0] ?? run.stop) || run.fuel > fuelLimit / 2;
}

/** @param gradeKey the site's own by default */
export function gradableLab(lab: LabManifest, gradeKey?: string): Gradable {
  const { id, version, title, groups, tests, openProblem, messages } = lab;
  return {
    id,
    version,
    title,
    groups,
    tests,
    openProblem,
    messages,
    kind: "lab",
    page: `/labs/${id}`,
    submittable: () => lab,
    async grade(pool, job) {
      const request = { ...job, lab: id };
      const graded = await gradeLab(pool, lab, request);
      const report = { ...graded, splitStages: listSplitStages(groups) };
      if (!hasAttempted(lab, job.files)) return report;
      const seed = unseenSeed(gradeKey ?? secrets().grade, id, job.files);
      return withOpenProblem(lab, report, (only) => pool.grade({ ...request, seed, only }));
    },
    isCostly: (report) =>
      [report, report.openProblem].some((run) => run && isCostlyRun(run, lab.fuel.limit)),
  };
}
