/** Stores and loads a student's attempts at a drawn mission. The caller has checked access. */
import { isDeepStrictEqual } from "node:util";
import { countAttempt } from "@/lib/auth/rate-limit";
import type { SavedRun, Start } from "@/lib/contract/assigned-mission";
import { hasBug, type Mission } from "@/lib/contract/mission";
import type { Recording } from "@/lib/contract/recording";
import { type Database, isUniqueViolation } from "@/lib/db";
import { Problem } from "@/lib/i18n/problem";
import { isPastDue } from "../basics/time";
import type { Scope } from "../model/access";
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
 * Whether a run replaces components of the cluster, as with the student's own labs. Those could
 * reach the goals by themselves, so only a mission whose task is to fix a component allows it.
 */
function usesOtherParts({ recording, sources }: SavedRun<Recording>): boolean {
  const switches = recording.inputs.filter((input) => input.type === "switch");
  const lineups = [recording, ...switches].map(({ lineup }) => lineup);
  return [sources, ...lineups.flatMap(({ own, mistakes }) => [own, mistakes])].some(
    (names) => Object.keys(names).length > 0,
  );
}

/** Whether `after` only adds inputs to `before`. A save at the end may be replaced by a newer one. */
function continues(before: Recording, after: Recording): boolean {
  const fixed = before.inputs.at(-1)?.type === "save" ? before.inputs.slice(0, -1) : before.inputs;
  return after.end >= before.end && isDeepStrictEqual(fixed, after.inputs.slice(0, fixed.length));
}

/**
 * Stores an attempt as far as it has come. Sending the same again changes nothing.
 * @param submit queues a finished attempt for its replay, and returns the submission's id
 */
export async function storeRun(
  { db, viewer }: Scope,
  { id: drawId, seed }: { readonly id: string; readonly seed: number },
  dueAt: number | null,
  mission: Mission,
  run: SavedRun<Recording>,
  submit: () => Promise<string>,
  now: number,
): Promise<void> {
  await countAttempt(db, saveLimit, viewer.id);
  const { recording } = run;
  if (recording.seed !== seed || (!hasBug(mission) && usesOtherParts(run)))
    throw new Problem("recording-not-yours");
  const playedAt = Math.min(run.playedAt, now);

  const runKey = { drawId, key: run.key };
  const row = await db.missionRun.findUnique({
    where: { drawId_key: runKey },
    include: {
      finalReplay: { select: { submission: { select: { grade: { select: { verdict: true } } } } } },
    },
  });
  const before = row && readRecording(row.recording);
  const sources = JSON.stringify(run.sources);
  const isSameWork =
    row?.sources === sources && isDeepStrictEqual(before?.inputs, recording.inputs);
  const isHandedIn = row !== null && row.submissionId !== null;
  if (isHandedIn && isSameWork) return;
  // Later inputs must not make a run late that the server's own replay has passed, or may yet pass.
  const replayed = row?.finalReplay?.submission;
  const mayHavePassed = Boolean(replayed) && replayed?.grade?.verdict !== "failed";
  const isFinal = isHandedIn || (mayHavePassed && !isSameWork);
  const diverges = before !== null && !continues(before, recording);
  if (isFinal || diverges) throw new Problem("recording-conflict");
  if (!row && (await db.missionRun.count({ where: { drawId } })) >= maxRuns)
    throw new Problem("too-many-attempts");

  const data = {
    recording: JSON.stringify(recording),
    sources,
    playedAt: new Date(playedAt),
    // Waiting for the cluster to recover after the last command makes no one late.
    receivedAt: row && isSameWork ? row.receivedAt : new Date(now),
    inputsInTime: isPastDue(now, dueAt) ? (row?.inputsInTime ?? 0) : recording.inputs.length,
  };
  // Each write applies only to what was read above, in case two tabs save at once.
  if (row) {
    const where = { id: row.id, recording: row.recording, submissionId: null };
    if ((await db.missionRun.updateMany({ where, data })).count === 0)
      throw new Problem("recording-conflict");
    if (!isSameWork) await db.finalReplay.deleteMany({ where: { runId: row.id } });
  } else
    await db.missionRun.create({ data: { ...runKey, ...data } }).catch((error: unknown) => {
      throw isUniqueViolation(error) ? new Problem("recording-conflict") : error;
    });
  // The work and its time are stored first, so a refused submission can be repeated without loss.
  if (run.isFinished)
    await db.missionRun.updateMany({
      where: { ...runKey, recording: data.recording },
      data: { submissionId: await submit() },
    });
}
