import type { LabManifest } from "../../contract/lab";
import type { Report, SourceFiles } from "../../contract/report";
import { type StageRun, withRemainingStages } from "../remaining-stages";
import type { GraderPool, GradeRequest } from "./pool";

/** Grades a student's files. In a run of all tests, a stage that is stopped does not stop the others. */
export async function gradeLab(
  pool: GraderPool,
  lab: LabManifest,
  request: GradeRequest,
): Promise<Report> {
  const report = await pool.grade(request);
  if (request.only) return report;

  const runStage = ({ only, share, starters }: StageRun): Promise<Report> =>
    pool.grade({ ...request, only, share, files: { ...request.files, ...starters } });
  return withRemainingStages(report, runStage, {
    hidden: true,
    findLaterStarters: (stage) => findLaterStarters(lab, request.files, stage),
  });
}

/** A student could submit these texts themselves, so grading with them gives nothing away. */
function findLaterStarters(lab: LabManifest, files: SourceFiles, stage: string): SourceFiles {
  const ids = lab.groups.map(({ id }) => id);
  const later = ids.slice(ids.indexOf(stage) + 1);
  const changed = lab.files
    .filter((file) => !file.readonly && later.includes(file.stage ?? ""))
    .filter(({ path }) => ![lab.starter[path], lab.translated.zh[path]].includes(files[path]));
  return Object.fromEntries(changed.map(({ path }) => [path, lab.starter[path] ?? ""]));
}
