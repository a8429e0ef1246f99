/**
 * A gradebook cannot read and verify every report of a class. So each grade is verified once and
 * added to its student's transcript, which is signed too: writing to the database forges nothing.
 */
import { createHmac } from "node:crypto";
import { setImmediate as yieldToRequests } from "node:timers/promises";
import type { Report } from "@/lib/contract/report";
import { unpackFiles } from "@/lib/progress/files";
import { gradeIsGenuine } from "@/lib/progress/signature";
import type { Site } from "../access";
import { batches } from "../batches";
import { outcomeOf } from "./outcome";
import { type Attempt, type LabSummaries, summarize } from "../gradebook/summary";

type Store = Pick<Site, "db" | "gradeKey" | "referenceShare">;
interface Transcript {
  readonly labs: LabSummaries;
  readonly attempts: readonly Attempt[];
}

/** Change this when the stored format changes, and every transcript is rebuilt. */
const format = "reconcile-transcript-1";

const sign = (key: string, userId: string, part: string, json: string) =>
  createHmac("sha256", key).update(`${format} ${userId} ${part} `).update(json).digest("hex");

export function seal<Part extends keyof Transcript>(
  key: string,
  userId: string,
  part: Part,
  value: Transcript[Part],
): string {
  const json = JSON.stringify(value);
  return sign(key, userId, part, json) + json;
}

function unseal<Part extends keyof Transcript>(
  key: string,
  userId: string,
  part: Part,
  sealed = "",
) {
  const json = sealed.slice(64);
  return sealed.startsWith(sign(key, userId, part, json))
    ? (JSON.parse(json) as Transcript[Part])
    : undefined;
}

/** One part of each student's transcript, up to date, by user id. */
export async function readTranscripts<Part extends keyof Transcript>(
  store: Store,
  userIds: readonly string[],
  part: Part,
): Promise<Map<string, Transcript[Part]>> {
  const found = new Map<string, Transcript[Part]>();
  for (const batch of batches(userIds, 250)) {
    const rows = await store.db.transcript.findMany({
      where: { userId: { in: batch } },
      select: { userId: true, stale: true, labs: part === "labs", attempts: part === "attempts" },
    });
    const sealed = new Map(rows.map((row) => [row.userId, row.stale ? "" : row[part]]));
    for (const userId of batch)
      found.set(
        userId,
        unseal(store.gradeKey, userId, part, sealed.get(userId)) ??
          (await refresh(store, userId))[part],
      );
  }
  return found;
}

/** Catches up on students with new grades, so that an instructor rarely has to wait for it. */
export async function refreshStale(store: Store, signal?: AbortSignal): Promise<void> {
  const stale = await store.db.transcript.findMany({
    where: { stale: true, user: { memberships: { some: { role: "student" } } } },
    select: { userId: true },
  });
  for (const { userId } of stale) if (!signal?.aborted) await refresh(store, userId);
}

async function refresh(store: Store, userId: string): Promise<Transcript> {
  const { db, gradeKey } = store;
  await yieldToRequests();
  const row =
    (await db.transcript.findUnique({ where: { userId } })) ??
    (await db.transcript.upsert({
      where: { userId },
      create: { userId },
      update: { stale: true },
    }));
  const known = new Map(
    unseal(gradeKey, userId, "attempts", row.attempts)?.map((each) => [each.id, each]),
  );
  const graded = await db.submission.findMany({
    where: { userId, grade: { verdict: { not: "error" } } },
    select: { id: true },
    orderBy: [{ createdAt: "asc" }, { id: "asc" }],
  });
  const ids = graded.map(({ id }) => id);
  for (const batch of batches(
    ids.filter((id) => !known.has(id)),
    20,
  ))
    for (const attempt of await verify(store, batch)) known.set(attempt.id, attempt);
  const regrades = await db.regrade.findMany({ where: { original: { userId } } });
  for (const { originalId, rerunId, copied } of regrades) {
    const [original, rerun] = [known.get(originalId), known.get(rerunId)];
    if (original && rerun)
      known.set(rerunId, {
        ...rerun,
        at: Math.min(original.at, rerun.at),
        ...(copied && { regraded: true }),
      });
  }
  const inOrder = ids.flatMap((id) => known.get(id) ?? []).sort((a, b) => a.at - b.at);
  const attempts = await withReferenceShares(store, inOrder);
  const transcript = { attempts, labs: summarize(attempts) };
  await db.transcript.updateMany({
    where: { userId, revision: row.revision },
    data: {
      stale: false,
      labs: seal(gradeKey, userId, "labs", transcript.labs),
      attempts: seal(gradeKey, userId, "attempts", attempts),
    },
  });
  return transcript;
}

/** Only the attempts that earn points are compared with the reference, and each only once. */
async function withReferenceShares(
  { db, referenceShare }: Store,
  attempts: Attempt[],
): Promise<Attempt[]> {
  if (!referenceShare) return attempts;
  const shares = new Map<string, number>();
  for (const [lab, { milestones }] of Object.entries(summarize(attempts)))
    for (const { id } of milestones.filter((each) => each.referenceShare === undefined)) {
      const row = await db.submission.findUnique({ where: { id }, select: { files: true } });
      if (row) shares.set(id, await referenceShare(lab, unpackFiles(row.files)));
    }
  return attempts.map((each) =>
    shares.has(each.id) ? { ...each, referenceShare: shares.get(each.id) } : each,
  );
}

async function verify({ db, gradeKey }: Store, ids: string[]): Promise<Attempt[]> {
  const rows = await db.submission.findMany({
    where: { id: { in: ids } },
    select: { id: true, userId: true, lab: true, filesHash: true, createdAt: true, grade: true },
  });
  return rows.flatMap(({ grade, ...row }) =>
    grade && gradeIsGenuine(gradeKey, { ...row, ...grade }, grade.signature)
      ? {
          id: row.id,
          lab: row.lab,
          at: row.createdAt.getTime(),
          ...outcomeOf(JSON.parse(grade.report) as Report),
        }
      : [],
  );
}
