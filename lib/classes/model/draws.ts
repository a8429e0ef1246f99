/** A draw is the variant of a mission that the server chose for one student. A seed decides the variant. */
import { randomInt } from "node:crypto";
import { least } from "d3-array";
import { judgedBy, type Judging, type Mission } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import type { Database, Queryable } from "@/lib/db";
import { readJudging } from "./json-columns";

export interface DrawKey {
  readonly assignmentId: string;
  readonly memberId: string;
}

/** If one variant in ten is still free, this many draws miss it once in a billion times. */
const candidateCount = 200;

export interface SeedVariant {
  readonly seed: number;
  /** The ids of the faults that the seed picks, joined by commas. */
  readonly causes: string;
  /** The names and numbers that it picks, as JSON. */
  readonly parameters: string;
}

function drawVariant(mission: Mission): SeedVariant {
  const seed = randomInt(1_000_000, 1_000_000_000);
  const { causes, values } = variantOf(mission, seed);
  return { seed, causes: causes.toSorted().join(), parameters: JSON.stringify(values) };
}

export const drawVariants = (mission: Mission): SeedVariant[] =>
  Array.from({ length: candidateCount }, () => drawVariant(mission));

/** The variant that the fewest classmates have, and among those, the causes that the fewest have. */
export function chooseLeastTaken(
  candidates: readonly SeedVariant[],
  taken: readonly Omit<SeedVariant, "seed">[],
): SeedVariant {
  return least(candidates, ({ causes, parameters }) => {
    const sameCauses = taken.filter((other) => other.causes === causes);
    const same = sameCauses.filter((other) => other.parameters === parameters);
    // The factor makes one equal variant weigh at least as much as any number of equal causes.
    return same.length * taken.length + sameCauses.length;
  })!;
}

/** @param sittingId null for homework */
export function findDraw(db: Queryable, key: DrawKey, sittingId: string | null = null) {
  return db.draw.findFirst({
    where: { ...key, sittingId },
    select: { id: true, seed: true, judging: true },
  });
}

/** The rules by which a run is judged, without a diagnosis. A draw stores them, so an edit cannot change its score. */
export const plainJudging = ({ traffic, goals, rules, review }: Mission): Judging => ({
  traffic,
  goals,
  rules,
  review,
});

/** The rules that a draw has stored. Before release 0.4.0 it stored none, and today's rules apply. */
export const judgingOf = ({ judging }: { readonly judging: string | null }): Judging | null =>
  judging === null ? null : readJudging(judging);

/** The mission with the rules that were stored when this user drew the seed. Any other seed gets today's rules. */
export async function loadMissionForSeed(
  db: Database,
  userId: string,
  mission: Mission,
  seed: unknown,
): Promise<Mission> {
  const rows = await db.draw.findMany({
    where: { source: mission.id, question: null, member: { userId } },
    select: { seed: true, judging: true },
  });
  const row = rows.find((each) => each.seed === seed);
  return row ? judgedBy(mission, judgingOf(row)) : mission;
}

/** Draws the student's variant of homework, unless they have one. */
export async function ensureDraw(db: Database, key: DrawKey, mission: Mission): Promise<void> {
  const candidates = drawVariants(mission);
  const { assignmentId } = key;
  const judging = JSON.stringify(plainJudging(mission));
  await db.$transaction(async (tx) => {
    // Locks the assignment: a whole class may start in the same second.
    await tx.assignment.update({ where: { id: assignmentId }, data: { id: assignmentId } });
    const taken = await tx.draw.findMany({
      where: { assignmentId },
      select: { memberId: true, causes: true, parameters: true },
    });
    if (taken.some(({ memberId }) => memberId === key.memberId)) return;
    const chosen = chooseLeastTaken(candidates, taken);
    await tx.draw.create({ data: { ...key, ...chosen, source: mission.id, judging } });
  });
}
