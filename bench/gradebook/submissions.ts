/** A term's submissions: real code at each stage of nine labs, with the reports that it gets. */
import path from "node:path";
import { shuffler } from "d3-array";
import { labCode } from "@/bench/load/labs";
import { type Person, secret } from "@/bench/load/people";
import { dayMs, minuteMs } from "@/lib/classes/basics/time";
import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { listSplitStages } from "@/lib/contract/split-stages";
import { listEditablePaths } from "@/lib/contract/stage-code";
import type { Database } from "@/lib/db/client";
import { newId, sql, type Statements } from "@/lib/db/sql";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { hashPacked, packFiles } from "@/lib/progress/files";
import { storeEvidence } from "@/lib/progress/grade-evidence";
import { signGrade } from "@/lib/progress/signature";
import { readManifest, root } from "@/scripts/shared/built-labs";
import { deriveSolution } from "@/tests/tracks/derive-solution";
import { labs } from "./labs";

/** The course has changed this many of the labs since the students submitted them. */
const changedLabs = 3;

/** One lab is due each week, and the last one in three days. */
export const dueTime = (week: number): number =>
  Date.now() + ((week - labs.length + 1) * 7 + 3) * dayMs;

interface Sample {
  readonly files: SourceFiles;
  readonly report: Report;
}

export interface LabSamples {
  readonly lab: LabManifest;
  /** The code after one, two and three quarters of the stages, and a solution with one mistake. */
  readonly failing: readonly Sample[];
  readonly passing: Sample;
}

export async function gradeSamples(id: string): Promise<LabSamples> {
  const lab = readManifest(id)!;
  const { solution, mistakes, stages } = await labCode(id);
  const grader = new TrustedGrader(lab, path.join(root, "build"));
  const labVersion = labs.indexOf(id) < changedLabs ? "earlier" : lab.version;
  async function grade(files: SourceFiles): Promise<Sample[]> {
    const report = await grader.grade(files, { seed: 1 });
    const splitStages = listSplitStages(lab.groups);
    return report ? [{ files, report: { ...report, labVersion, splitStages } }] : [];
  }

  const partial = [1, 2, 3].map((quarters) => {
    const done = stages.slice(0, Math.ceil((stages.length * quarters) / 4));
    return deriveSolution(lab, solution, done).files;
  });
  const failing: Sample[] = [];
  for (const files of [...partial, ...mistakes.slice(0, 1)]) failing.push(...(await grade(files)));
  const [passing] = await grade(solution);
  await grader.close();
  return { lab, failing, passing: passing! };
}

/** Marks each statement that the starter lacks, so that no two students have written the same text. */
function personalize({ starter }: LabManifest, files: SourceFiles, mark: string): SourceFiles {
  const entries = Object.entries(files).map(([file, text]) => {
    const given = new Set(starter[file]?.split("\n"));
    const markLine = (line: string) =>
      line.endsWith(";") && !given.has(line) ? `${line} // ${mark}` : line;
    return [file, text.split("\n").map(markLine).join("\n")] as const;
  });
  return Object.fromEntries(entries);
}

/**
 * Gives each student `each` graded submissions of every lab. One student in five has not passed it.
 * @returns the bytes of all files and reports
 */
export async function addSubmissions(
  db: Database,
  students: readonly Person[],
  samples: readonly LabSamples[],
  each: number,
): Promise<number> {
  let bytes = 0;
  const shuffle = shuffler(Math.random);
  for (const [week, { lab, failing, passing }] of samples.entries()) {
    for (const [index, { id: userId }] of students.entries()) {
      const hasPassed = (index + week) % 5 > 0;
      const turns = Array.from({ length: failing.length + each }, (_, at) => at % failing.length);
      const chosen = shuffle(turns).slice(0, each - Number(hasPassed));
      const attempts = chosen.sort((a, b) => a - b).map((at) => failing[at]!);
      if (hasPassed) attempts.push(passing);

      await db.$sql.transaction(async (tx) => {
        for (const [turn, { files, report }] of attempts.entries()) {
          const own = personalize(lab, files, String(index));
          const edited = listEditablePaths(lab).findLast(
            (file) => own[file] !== lab.starter[file],
          )!;
          const sent = { ...own, [edited]: `${own[edited]}// Attempt ${turn}\n` };
          const at = new Date(dueTime(week) - 4 * dayMs + turn * 30 * minuteMs);
          bytes += await storeGraded(tx, userId, { files: sent, report }, at);
        }
      });
    }
  }
  return bytes;
}

async function storeGraded(
  tx: Statements,
  userId: string,
  sample: Sample,
  at: Date,
): Promise<number> {
  const { lab, labVersion, verdict, traceHash, engine } = sample.report;
  const submissionId = newId();
  const files = packFiles(sample.files);
  const filesHash = hashPacked(files);
  const report = JSON.stringify(sample.report);
  const signature = signGrade(secret, { submissionId, userId, lab, filesHash, verdict, report });

  await tx.run(sql`
    INSERT INTO "Submission" ("id", "userId", "lab", "labVersion", "files", "filesHash", "seed", "status", "createdAt")
    VALUES (${submissionId}, ${userId}, ${lab}, ${labVersion}, ${files}, ${filesHash}, 1, 'done', ${at})`);
  await tx.run(sql`
    INSERT INTO "Grade" ("submissionId", "verdict", "report", "traceHash", "fuel", "engine", "signature", "createdAt")
    VALUES (${submissionId}, ${verdict}, ${report}, ${traceHash}, 0, ${engine}, ${signature}, ${at})`);
  await storeEvidence(tx, submissionId, sample.report, at);
  return Buffer.byteLength(files) + Buffer.byteLength(report);
}
