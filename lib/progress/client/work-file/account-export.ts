/** Reads the work in an account's export (lib/progress/export.ts), whose rows are the database's. */
import * as z from "zod/mini";
import { parseBreakItId } from "@/lib/contract/break-it";
import { type Evidence, groupEvidence } from "@/lib/contract/evidence";
import { isMissionLab, missionLab } from "@/lib/contract/mission";
import { recordingFile } from "@/lib/contract/recording";
import type { Report } from "@/lib/contract/report";
import { readEvidence } from "@/lib/contract/report-evidence";
import type { SavedAttempt } from "@/lib/contract/saved-attempt";
import { itemPrefix } from "@/lib/contract/work-items";
import { type DailyReviewRecord, dailyReviewResults } from "../../daily-review-log";
import { toEvidence } from "../../stage-records";
import { decodeAttempts } from "../items/attempt-items";
import { attemptSchema } from "./attempt-schema";
import { type Code, selectCode } from "./code";
import type { Work } from "./format";
import { listPasses } from "./passes";

export const exportFormat = "reconcile-export-1";

/** Undefined if the text is damaged. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

const json = z.pipe(z.string(), z.transform(parseJson));
const time = z.pipe(z.pipe(z.string(), z.transform(Date.parse)), z.int());
const files = z.pipe(json, z.record(z.string(), z.string()));
/** One damaged text in the database must not cost the rest of the work. */
const readableFiles = z.catch(z.optional(files), undefined);
/** Earlier releases wrote fewer lists. */
const rows = <Shape extends z.core.$ZodShape>(shape: Shape) =>
  z._default(z.array(z.object(shape)), []);
const name = z.string();

export const exportSchema = z.object({
  exportedAt: time,
  drafts: rows({ lab: name, files: readableFiles, starter: readableFiles, updatedAt: time }),
  revisions: rows({
    lab: name,
    files: readableFiles,
    why: z.catch(z.enum(["edit", "reset", "conflict", "merge", "restore"]), "merge"),
    savedAt: time,
  }),
  submissions: rows({
    id: name,
    lab: name,
    files: readableFiles,
    createdAt: time,
    grade: z.nullish(z.object({ verdict: name, report: z.string(), createdAt: time })),
  }),
  lessons: rows({ lesson: name, readAt: time }),
  answers: rows({
    lesson: name,
    question: name,
    options: z.pipe(json, z.array(name)),
    correct: z.boolean(),
    answeredAt: time,
  }),
  stages: rows({
    lab: name,
    stage: name,
    doneAt: time,
    labVersion: z.optional(z.string()),
    result: z.optional(z.enum(["passed", "passed-alone"])),
  }),
  reviews: rows({ item: name, answeredAt: time, result: z.enum(dailyReviewResults) }),
  items: z.optional(z.array(z.object({ id: name, text: z.string() }))),
});

type AccountExport = z.infer<typeof exportSchema>;
type Submission = AccountExport["submissions"][number];

/** The result still needs the checks of a work file. */
export function readExportedWork(exported: AccountExport): Work {
  const { lessons, answers, stages, submissions } = exported;
  const items = exported.items?.map(({ id: key, text }) => ({ key, text }));
  const isAttempt = ({ key }: { readonly key: string }) => key.startsWith(itemPrefix.attempt);
  return {
    ...readExportedCode(exported),
    lessons,
    quizAnswers: answers,
    ...listPasses(
      groupEvidence(stages.map((record) => [record.lab, [toEvidence(record)]])),
      groupEvidence(submissions.map((submission) => [submission.lab, readPasses(submission)])),
    ),
    clusterFiles: [],
    items: items?.filter((item) => !isAttempt(item)).map(({ key, text }) => [key, text]),
    // Before attempts were items, an account had only the ones that were submitted.
    attempts: items
      ? decodeAttempts(items.filter((item) => isAttempt(item) && parseJson(item.text)))
      : submissions.flatMap(toAttempt),
    reviews: groupReviews(exported.reviews),
  };
}

/** A lab that was only submitted from a terminal gets its latest submission as a draft. */
export function readExportedCode(exported: AccountExport): Code {
  const drafts = exported.drafts
    .filter(hasFiles)
    .map(({ updatedAt: savedAt, ...draft }) => ({ ...draft, savedAt }));
  const submitted = exported.submissions
    .filter(hasFiles)
    .filter(({ lab }) => !isMissionLab(lab) && !parseBreakItId(lab))
    .map((row) => ({ ...row, why: "submitted" as const, savedAt: row.createdAt }));
  const withoutDraft = submitted.filter(({ lab }) => !drafts.some((draft) => draft.lab === lab));
  const copies = [...exported.revisions.filter(hasFiles), ...submitted];
  return selectCode([...drafts, ...withoutDraft], copies);
}

function hasFiles<Row extends { files?: unknown }>(
  row: Row,
): row is Row & { files: Record<string, string> } {
  return row.files !== undefined;
}

function readPasses({ grade }: Submission): Evidence[] {
  if (!grade || grade.verdict === "error") return [];
  try {
    const report = JSON.parse(grade.report) as Report;
    return readEvidence(report, { source: "server", at: grade.createdAt });
  } catch {
    return []; // The report is damaged.
  }
}

function toAttempt({ id, lab, files: submitted = {}, createdAt }: Submission): SavedAttempt[] {
  if (!isMissionLab(lab)) return [];
  const { [recordingFile]: recording = "", ...sources } = submitted;
  const { data: attempt } = attemptSchema.safeParse({
    mission: lab.slice(missionLab("").length),
    key: id,
    playedAt: createdAt,
    isFinished: true,
    recording: parseJson(recording),
    sources,
    notes: { hints: 0, drafts: {} },
  });
  return attempt ? [attempt] : [];
}

function groupReviews(answers: AccountExport["reviews"]): DailyReviewRecord[] {
  const byItem = new Map<string, DailyReviewRecord["answers"]>();
  for (const { item, answeredAt: at, result } of answers)
    byItem.set(item, [...(byItem.get(item) ?? []), { at, result }]);
  return [...byItem].map(([item, ofItem]) => ({ item, answers: ofItem }));
}
