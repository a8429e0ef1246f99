/**
 * A roster entry keeps the sittings of a deleted account. The student's next
 * account has a roster entry of its own at first, and can sit the same exam or problem set there.
 */
import { group } from "d3-array";
import type { Queryable } from "@/lib/db";

export interface Sitting {
  readonly id: string;
  readonly memberId: string;
  readonly round: number;
  readonly startedAt: Date | null;
  readonly assignment: { readonly id: string; readonly item: string };
}

/** The sittings that two entries have of one exam, in any section. */
export interface DoubleSitting {
  readonly item: string;
  readonly fromId: string;
  readonly intoId: string;
  readonly ofFrom: readonly Sitting[];
  readonly ofInto: readonly Sitting[];
}

function loadSittings(db: Queryable, memberIds: readonly string[]): Promise<Sitting[]> {
  return db.examSitting.findMany({
    where: { memberId: { in: [...memberIds] } },
    include: { assignment: { select: { id: true, item: true } } },
  });
}

/** @param targets the id of the entry that remains after a merge, by the id of the other one */
export async function findDoubleSittings(
  db: Queryable,
  targets: ReadonlyMap<string, string>,
): Promise<DoubleSitting[]> {
  const ofRemaining = await loadSittings(db, [...targets.values()]);
  if (ofRemaining.length === 0) return [];
  const sittings = group(
    [...ofRemaining, ...(await loadSittings(db, [...targets.keys()]))],
    ({ memberId }) => memberId,
    ({ assignment }) => assignment.item,
  );
  return [...targets].flatMap(([fromId, intoId]) =>
    [...(sittings.get(intoId) ?? [])].flatMap(([item, ofInto]) => {
      const ofFrom = sittings.get(fromId)?.get(item);
      return ofFrom ? { item, fromId, intoId, ofFrom, ofInto } : [];
    }),
  );
}

/** Whether these sittings have an answer, a run of a mission, or a score that was set by hand. */
export async function hasAnswers(db: Queryable, sittings: readonly Sitting[]): Promise<boolean> {
  const isSet = { not: null };
  const count = await db.draw.count({
    where: {
      sittingId: { in: sittings.map(({ id }) => id) },
      OR: [{ answer: isSet }, { lateAnswer: isSet }, { hundredths: isSet }, { runs: { some: {} } }],
    },
  });
  return count > 0;
}
