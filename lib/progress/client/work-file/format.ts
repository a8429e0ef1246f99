/** The file in which a student carries all their work to another browser or into an account. */
import * as z from "zod/mini";
import { mostBranches, type SavedAttempt } from "@/lib/contract/saved-attempt";
import { decodeUtf8, NotUtf8Error } from "@/lib/contract/utf8";
import { itemPrefix } from "@/lib/contract/work-items";
import {
  dailyReviewItemPattern,
  dailyReviewLimits,
  dailyReviewResults,
} from "../../daily-review-log";

export const workFormat = "reconcile-work";
export const workVersion = 1;
export const maxFileBytes = 20_000_000;
/** The account accepts about 1,200 versions a minute, and a file must load in one go. */
export const maxVersions = 800;
const maxAttempts = 2_500;

const id = z.string().check(z.regex(/^[\w./:-]{1,100}$/));
/** In ms since the epoch. A clock that runs ahead must not win every later comparison. */
const time = z.pipe(
  z.int().check(z.nonnegative()),
  z.transform((ms) => Math.min(ms, Date.now())),
);
const path = z.string().check(z.minLength(1), z.maxLength(255));
const text = { lab: id, files: z.record(path, z.string()), savedAt: time };
const list = <T extends z.ZodMiniType>(entry: T, most: number) =>
  z.array(entry).check(z.maxLength(most));

const texts = z.record(z.string(), z.string());
const strings = z.readonly(z.array(z.string()));
const lineup = z.looseObject({ own: strings, mistakes: strings });
const at = z.number().check(z.nonnegative());
/** The page reads these fields. Any others only reach the sandbox, which replays the recording. */
const recording = z.looseObject({
  seed: z.int(),
  locale: z.enum(["en", "zh"]),
  lineup,
  inputs: z.array(
    z.discriminatedUnion("type", [
      z.looseObject({ type: z.literal("run"), lines: strings, isFast: z.boolean(), at }),
      z.looseObject({ type: z.literal("aside"), line: z.string(), at }),
      z.looseObject({ type: z.literal("interrupt"), at }),
      z.looseObject({ type: z.literal("save"), files: texts, at }),
      z.looseObject({ type: z.literal("edit"), text: z.optional(z.string()), at }),
      z.looseObject({ type: z.literal("switch"), lineup, at }),
      z.looseObject({ type: z.literal("diagnose"), cause: z.string(), line: z.string(), at }),
    ]),
  ),
  end: at,
});
const branch = z.object({
  number: z.int(),
  from: at,
  without: z.optional(z.string()),
  recording,
  sources: texts,
});
const attempt: z.ZodMiniType<SavedAttempt> = z.object({
  mission: id,
  key: id,
  playedAt: time,
  isFinished: z.boolean(),
  recording,
  sources: texts,
  notes: z.object({
    hints: z.int().check(z.nonnegative()),
    drafts: z.record(id, texts),
    branches: z.optional(list(branch, mostBranches)),
    nodes: z.optional(z.int().check(z.minimum(1), z.maximum(1_000))),
  }),
});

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
  if (!key.startsWith(itemPrefix.practice)) return true;
  try {
    const sitting = practiceSitting.parse(JSON.parse(json));
    return key.replace(/\.bak\d*/g, "") === itemPrefix.practice + sitting.id;
  } catch {
    return false;
  }
}

const item = z
  .tuple([z.string().check(z.regex(/^[a-z]+\/./)), z.string()])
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
  clusterFiles: list(z.tuple([z.string(), z.string()]), 5_000),
  /** The other items (lib/contract/work-items.ts), as [key, text] pairs. Files from before 1.1 have none. */
  items: z.optional(list(item, 10_000)),
  /** Attempts at missions, newest first. Files of earlier releases have none. */
  attempts: z.optional(list(attempt, maxAttempts)),
  /** The review log. Earlier releases write none, and ignore it when they load a file. */
  reviews: z.optional(list(review, 10_000)),
});

export type Work = z.infer<typeof workSchema>;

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
/** The space that `work` leaves in a file for the history and the attempts. */
const bytesLeftBesides = (work: Work) =>
  maxFileBytes - bytesOf({ ...newHead(), ...work, history: [], attempts: [] });

/** The largest drafts, as far as they must be left out for the file to be small enough to load. */
export function oversizedDrafts(work: Work): Work["drafts"] {
  let room = bytesLeftBesides({ ...work, drafts: [] });
  return work.drafts
    .map((draft) => ({ draft, bytes: bytesOf(draft) }))
    .sort((a, b) => a.bytes - b.bytes)
    .flatMap(({ draft, bytes }) => ((room -= bytes) < 0 ? [draft] : []));
}

/** Returns the file's text. If it would be too large to load, {@link oversizedDrafts} and the last of `history` and `attempts` are left out. */
export function writeWork(all: Work): string {
  const oversized = oversizedDrafts(all);
  const work = { ...all, drafts: all.drafts.filter((draft) => !oversized.includes(draft)) };
  let room = bytesLeftBesides(work);
  function fits(entry: unknown): boolean {
    const bytes = bytesOf(entry);
    if (bytes > room) return false;
    room -= bytes;
    return true;
  }
  const history = work.history.slice(0, maxVersions).filter(fits);
  const attempts = work.attempts?.slice(0, maxAttempts).filter(fits);
  return `${JSON.stringify({ ...newHead(), ...work, history, attempts })}\n`;
}

/** Reads and validates the whole file. @throws WorkError */
export async function readWork(file: Blob): Promise<Work> {
  if (file.size > maxFileBytes) throw new WorkError("too-large");
  let value: unknown;
  try {
    value = JSON.parse(decodeUtf8(new Uint8Array(await file.arrayBuffer()), ""));
  } catch (cause) {
    throw new WorkError(cause instanceof NotUtf8Error ? "not-utf8" : "unreadable", "", { cause });
  }
  const head = z.object({ format: z.literal(workFormat), version: z.int() }).safeParse(value);
  if (!head.success) throw new WorkError("other-format");
  if (head.data.version > workVersion) throw new WorkError("newer-version");
  const work = workSchema.safeParse(value);
  if (!work.success)
    throw new WorkError("damaged", work.error.issues[0]?.path.join(".").slice(0, 100));
  return work.data;
}
