import type { Report } from "../../contract/report";
import { withRemainingStages } from "../remaining-stages";
import type { GraderPool, GradeRequest } from "./pool";

/** Grades a student's files. In a run of all tests, a stage that is stopped does not stop the others. */
export async function gradeLab(pool: GraderPool, request: GradeRequest): Promise<Report> {
  const report = await pool.grade(request);
  if (request.only) return report;
  return withRemainingStages(report, (stage) => pool.grade({ ...request, ...stage }), {
    hidden: true,
  });
}
