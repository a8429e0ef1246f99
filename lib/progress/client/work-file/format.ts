/** The file in which a student carries all their work to another browser or into an account. */
import * as z from "zod/mini";
import { decodeUtf8, NotUtf8Error } from "@/lib/contract/utf8";
import { itemPrefix } from "@/lib/contract/work-items";
import {
  dailyReviewItemPattern,
  dailyReviewLimits,
  dailyReviewResults,
} from "../../daily-review-log";
import { exportFormat, exportSchema, readExportedWork } from "./account-export";
import { at, attemptSchema, id, recording, texts, time } from "./attempt-schema";
import { maxVersions } from "./code";

export const workFormat = "reconcile-work";
export const workVersion = 1;
export const maxFileBytes = 250_000_000;

const path = z.string().check(z.minLength(1), z.maxLength(255));
const text = { lab: id, files: z.record(path, z.string()), savedAt: time };
const list = <T extends z.ZodMiniType>(entry: T, most: number) =>
  z.array(entry).check(z.maxLength(most));

/** A review's times identify its answers, so they are not corrected like the others. */
const review = z.object({
  item: z.string().check(z.regex(dailyReviewItemPattern)),
  answers: z.readonly(
    list(
      z.object({
        at: z.int().check(z.nonnegative(), z.lte(dailyReviewLimits.latestTime)),
        result: z.enum(dailyReviewResults),
      }),
      dailyReviewLimits.answersPerItem,
    ),
  ),
});

const wording = z.object({ en: z.string(), zh: z.string() });
const table = z.object({
  caption: wording,
  columns: z.array(wording),
  rows: z.array(z.array(wording)),
});
const name = z.string();
const task = { id: name, source: name, points: z.number(), seed: z.int() };
/** The page of the practice exam reads these fields. */
const practiceSitting = z.object({
  id: name,
  startedAt: at,
  endsAt: at,
  tasks: z.array(
    z.discriminatedUnion("kind", [
      z.object({ ...task, kind: z.literal("mission") }),
      z.object({
        ...task,
        kind: z.literal("question"),
        question: z.object({
          given: z.array(z.union([wording, table])),
          prompt: wording,
          options: z.array(z.object({ id: name, text: wording })),
        }),
        solution: z.object({ answer: name, reasons: z.record(name, wording) }),
      }),
    ]),
  ),
  answers: z.record(name, z.object({ taskId: name, option: name, answeredAt: at })),
  runs: z.record(name, z.array(z.object({ key: name, playedAt: at, recording, sources: texts }))),
});

/** Whether an item is valid. Only sittings of the practice exam have a format that is checked. */
function isReadable([key, json]: readonly [string, string]): boolean {
  // Attempts have a list of their own.
  if (key.startsWith(itemPrefix.attempt)) return false;
  if (!key.startsWith(itemPrefix.practice)) return true;
  try {
    const sitting = practiceSitting.parse(JSON.parse(json));
    return key.replace(/\.bak\d*/g, "") === itemPrefix.practice + sitting.id;
  } catch {
    return false;
  }
}

const item = z
  .tuple([z.string().check(z.regex(/^[^/]+\//)), z.string()])
  .check(z.refine(isReadable));

const workSchema = z.object({
  drafts: list(z.object({ ...text, starter: z.optional(text.files) }), 200),
  /** Earlier versions of the drafts. */
  history: list(
    z.object({ ...text, why: z.enum(["edit", "reset", "conflict", "merge", "restore"]) }),
    maxVersions,
  ),
  lessons: list(z.object({ lesson: id, readAt: time }), 2_000),
  quizAnswers: list(
    z.object({
      lesson: id,
      question: id,
      options: z.readonly(list(id, 20)),
      correct: z.boolean(),
      answeredAt: time,
    }),
    10_000,
  ),
  /** Finished stages of labs, and completed missions. */
  stages: list(
    z.object({
      lab: id,
      stage: id,
      doneAt: time,
      labVersion: z.optional(z.string()),
      result: z.optional(z.enum(["passed", "passed-alone"])),
    }),
    5_000,
  ),
  /** Anybody can edit a file, so these count only as passes in a browser. */
  passes: list(z.object({ lab: id, labVersion: z.string(), passedAt: time }), 200),
  /** The files in the cluster's terminal, as [name, text] pairs. */
  clusterFiles: z.array(z.tuple([z.string(), z.string()])),
  /** The other items (lib/contract/work-items.ts), as [key, text] pairs. Files from before 1.1 have none. */
  items: z.optional(z.array(item)),
  /** Attempts at missions, newest first. Files of earlier releases have none. */
  attempts: z.optional(z.array(attemptSchema)),
  /** The review log. Earlier releases write none, and ignore it when they load a file. */
  reviews: z.optional(list(review, 10_000)),
});

export type Work = z.infer<typeof workSchema>;

export interface SavedWork extends Work {
  /** All else that the site stores about an account, such as its submissions. Loading ignores it. */
  readonly account?: object | undefined;
}

export type WorkProblem =
  | "too-large"
  | "unreadable"
  | "not-utf8"
  | "other-format"
  | "newer-version"
  | "damaged"
  | "account-unreachable"
  | "storage";

export class WorkError extends Error {
  readonly problem: WorkProblem;
  /** For `damaged`: the first bad entry, such as "drafts.0.files". */
  readonly where: string;

  constructor(problem: WorkProblem, where = "", options?: ErrorOptions) {
    super(`${problem} ${where}`.trim(), options);
    this.name = "WorkError";
    this.problem = problem;
    this.where = where;
  }
}

/** The size of a value as JSON, with one byte for the comma or line break after it. */
const bytesOf = (value: unknown) => new Blob([JSON.stringify(value)]).size + 1;
const newHead = () => ({
  format: workFormat,
  version: workVersion,
  savedAt: new Date().toISOString(),
});

/** The file's contents, as far as they fit into `limit` bytes. */
function fitWork({ account, ...all }: SavedWork, limit: number): SavedWork {
  const lists = { drafts: [], attempts: [], history: [], account: null };
  let room = limit - bytesOf({ ...newHead(), ...all, ...lists });
  function fits(entry: unknown): boolean {
    const bytes = bytesOf(entry);
    if (bytes > room) return false;
    room -= bytes;
    return true;
  }
  const smallest = all.drafts.toSorted((a, b) => bytesOf(a) - bytesOf(b)).filter(fits);
  return {
    ...all,
    drafts: all.drafts.filter((draft) => smallest.includes(draft)),
    attempts: all.attempts?.filter(fits),
    history: all.history.slice(0, maxVersions).filter(fits),
    account: account && fits(account) ? account : undefined,
  };
}

export interface WorkFile {
  readonly text: string;
  /** The labs whose drafts were left out. */
  readonly omittedLabs: readonly string[];
  /** Whether any attempts, earlier versions or the account's records were left out. */
  readonly omitsMore: boolean;
}

/** Leaves out whatever would make the file too large to load. */
export function composeWorkFile(all: SavedWork, limit = maxFileBytes): WorkFile {
  const work = fitWork(all, limit);
  const countRest = ({ attempts = [], history, account }: SavedWork): number =>
    attempts.length + history.length + Number(account !== undefined);
  return {
    text: `${JSON.stringify({ ...newHead(), ...work })}\n`,
    omittedLabs: all.drafts.filter((draft) => !work.drafts.includes(draft)).map(({ lab }) => lab),
    omitsMore: countRest(work) < countRest(all),
  };
}

/** Reads and validates a whole work file, or an account's export. @throws WorkError */
export async function readWork(file: Blob): Promise<Work> {
  if (file.size > maxFileBytes) throw new WorkError("too-large");
  let value: unknown;
  try {
    value = JSON.parse(decodeUtf8(new Uint8Array(await file.arrayBuffer()), ""));
  } catch (cause) {
    throw new WorkError(cause instanceof NotUtf8Error ? "not-utf8" : "unreadable", "", { cause });
  }
  if (z.object({ format: z.literal(exportFormat) }).safeParse(value).success)
    return check(workSchema, readExportedWork(check(exportSchema, value)));
  const head = z.object({ format: z.literal(workFormat), version: z.int() }).safeParse(value);
  if (!head.success) throw new WorkError("other-format");
  if (head.data.version > workVersion) throw new WorkError("newer-version");
  return check(workSchema, value);
}

function check<T>(schema: z.ZodMiniType<T>, value: unknown): T {
  const result = schema.safeParse(value);
  if (result.success) return result.data;
  throw new WorkError("damaged", result.error.issues[0]?.path.join(".").slice(0, 100));
}
