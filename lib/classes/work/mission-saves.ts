/**
 * Stores and loads a student's attempts (runs) at their own variant of a mission (their draw). A
 * run is a recording of the student's inputs, which the server replays to grade it. The caller has
 * checked access.
 */
import { isDeepStrictEqual } from "node:util";
import { countAttempt } from "@/lib/auth/rate-limit";
import type { SavedRun, Start } from "@/lib/contract/assigned-mission";
import { hasBug, type Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue } from "../basics/time";
import { requireStillActive, type Scope } from "../model/access";
import { readRecording, readSources } from "../model/json-columns";

const maxRuns = 100;
const saveLimit = { name: "mission-save", attempts: 240, windowMs: 60_000 };

/** The list of attempts, with the recordings of the newest and the requested one. */
export async function loadOwnAttempts(
  db: Database,
  drawId: string,
  requested: string | undefined,
): Promise<Omit<Start<Recording>, "seed" | "judging">> {
  const rows = await db.missionRun.findMany({
    where: { drawId },
    orderBy: { playedAt: "desc" },
    select: { key: true, playedAt: true, submissionId: true },
  });
  const summaryOf = (row: (typeof rows)[number]) => ({
    key: row.key,
    playedAt: row.playedAt.getTime(),
    isFinished: row.submissionId !== null,
  });
  async function load(name: string | undefined): Promise<SavedRun<Recording> | undefined> {
    if (name === undefined) return undefined;
    const row = await db.missionRun.findFirst({ where: { drawId, key: name } });
    if (!row) return undefined;
    const recording = readRecording(row.recording);
    return { ...summaryOf(row), recording, sources: readSources(row.sources) };
  }
  const [newest, ...earlier] = rows.map((row) => row.key);
  if (!newest) return {};
  return {
    run: await load(newest),
    requested: await load(earlier.find((name) => name === requested)),
    attempts: rows.map(summaryOf),
  };
}

/**
 * Whether a run replaces components of the simulated cluster, for example with the student's own
 * code from a lab. Such code could reach the mission's goals without the intended repair. So it is
 * allowed only in a mission whose task is to fix a component.
 */
function usesOtherParts({ recording, sources }: SavedRun<Recording>): boolean {
  const switches = recording.inputs.filter((input) => input.type === "switch");
  const lineups = [recording, ...switches].map(({ lineup }) => lineup);
  const replacesPart = lineups.some(({ own, mistakes }) => own.length > 0 || mistakes.length > 0);
  const hasOwnSources = Object.keys(sources).length > 0;
  return replacesPart || hasOwnSources;
}

/**
 * Whether `after` only adds inputs to `before`. As an exception, if the last input of `before` is a
 * save of the student's files, `after` may replace it.
 */
function continues(before: Recording, after: Recording): boolean {
  const endsWithSave = before.inputs.at(-1)?.type === "save";
  const fixed = endsWithSave ? before.inputs.slice(0, -1) : before.inputs;
  const keepsInputs = isDeepStrictEqual(fixed, after.inputs.slice(0, fixed.length));
  return after.end >= before.end && keepsInputs;
}

interface RunKey {
  readonly drawId: string;
  readonly key: string;
}

function findStoredRun(db: Database, runKey: RunKey) {
  return db.missionRun.findUnique({
    where: { drawId_key: runKey },
    include: {
      finalReplay: { select: { submission: { select: { grade: { select: { verdict: true } } } } } },
    },
  });
}

type StoredRun = NonNullable<Awaited<ReturnType<typeof findStoredRun>>>;

/**
 * After the due date, the server replays each unfinished run on its own (the final replay). This
 * returns whether that replay has passed, or may yet pass.
 */
function mayHavePassed({ finalReplay }: StoredRun): boolean {
  const replayed = finalReplay?.submission;
  if (!replayed) return false;
  return replayed.grade?.verdict !== "failed";
}

/** The columns that a save writes. */
interface RunData {
  readonly recording: string;
  readonly sources: string;
  readonly playedAt: Date;
  readonly receivedAt: Date;
  readonly inputsInTime: number;
}

async function createRun(db: Database, runKey: RunKey, data: RunData): Promise<void> {
  const count = await db.missionRun.count({ where: { drawId: runKey.drawId } });
  if (count >= maxRuns) throw new Problem("too-many-attempts");
  try {
    await db.missionRun.create({ data: { ...runKey, ...data } });
  } catch (error) {
    // Another tab has saved this attempt in the meantime.
    throw isUniqueViolation(error) ? new Problem("recording-conflict") : error;
  }
}

/** Updates a run only if it is still as it was read, in case two tabs save at once. */
async function updateRun(db: Database, row: StoredRun, data: RunData): Promise<void> {
  const where = { id: row.id, recording: row.recording, submissionId: null };
  const { count } = await db.missionRun.updateMany({ where, data });
  if (count === 0) throw new Problem("recording-conflict");
}

/**
 * Late inputs make a whole run late. In an exam, the inputs that arrived in time may have earned a
 * part of the points, so they stay as a run of their own, with the replay that they have had.
 */
async function keepPartInTime(
  db: Database,
  { id, finalReplay: _replay, ...row }: StoredRun,
): Promise<void> {
  const runKey = { drawId: row.drawId, key: `${row.key} in time ${row.inputsInTime}` };
  const kept = await db.missionRun.upsert({
    where: { drawId_key: runKey },
    create: { ...row, ...runKey },
    update: {},
  });
  const replay = await db.finalReplay.findUnique({ where: { runId: id } });
  if (!replay) return;
  const create = { ...replay, runId: kept.id };
  await db.finalReplay.upsert({ where: { runId: kept.id }, create, update: {} });
}

/**
 * Stores an attempt as far as it has come. Sending the same again changes nothing.
 * @param submit queues a finished attempt for its replay, and returns the submission's id
 * @param hasPartialCredit set for an exam's task, where an unfinished attempt can earn points
 */
export async function storeRun(
  scope: Scope,
  { id: drawId, seed }: { readonly id: string; readonly seed: number },
  dueAt: number | null,
  mission: Mission,
  run: SavedRun<Recording>,
  submit: () => Promise<string>,
  now: number,
  { hasPartialCredit = false } = {},
): Promise<void> {
  const { db, viewer } = scope;
  await countAttempt(db, saveLimit, viewer.id);
  const { recording } = run;
  if (recording.seed !== seed) throw new Problem("recording-not-yours");
  if (!hasBug(mission) && usesOtherParts(run)) throw new Problem("recording-not-yours");

  const runKey = { drawId, key: run.key };
  const row = await findStoredRun(db, runKey);
  // After the due date, the count of the inputs that arrived in time no longer grows.
  const storedInTime = row?.inputsInTime ?? 0;
  const data: RunData = {
    recording: JSON.stringify(recording),
    sources: JSON.stringify(run.sources),
    playedAt: new Date(Math.min(run.playedAt, now)),
    receivedAt: new Date(now),
    inputsInTime: isPastDue(now, dueAt) ? storedInTime : recording.inputs.length,
  };

  if (row) {
    const before = readRecording(row.recording);
    const isSameWork =
      row.sources === data.sources && isDeepStrictEqual(before.inputs, recording.inputs);
    const isHandedIn = row.submissionId !== null;
    if (isHandedIn && isSameWork) return;
    if (isHandedIn || !continues(before, recording)) throw new Problem("recording-conflict");
    if (isSameWork) {
      // The student has only waited for the cluster to recover, and has added no input. The run
      // keeps its earlier `receivedAt`, so that waiting does not make it late.
      await updateRun(db, row, { ...data, receivedAt: row.receivedAt });
    } else {
      // A final replay exists only after the due date, so new inputs would make the run late. They
      // are refused if that could cost the student a pass.
      if (mayHavePassed(row)) throw new Problem("recording-conflict");
      const becomesLate = !isPastDue(row.receivedAt.getTime(), dueAt) && isPastDue(now, dueAt);
      if (hasPartialCredit && becomesLate) await keepPartInTime(db, row);
      await updateRun(db, row, data);
      await db.finalReplay.deleteMany({ where: { runId: row.id } });
    }
  } else {
    await createRun(db, runKey, data);
  }

  // The work and its time are stored first, so a refused submission can be repeated without loss.
  if (run.isFinished) {
    await db.missionRun.updateMany({
      where: { ...runKey, recording: data.recording },
      data: { submissionId: await submit() },
    });
  }
  await requireStillActive(scope);
}
