/**
 * A mission is a troubleshooting exercise. A random seed decides its variant: which faults it has,
 * and which names and numbers it uses. A draw is the stored variant that the server chose for one
 * student.
 */
import { randomInt } from "node:crypto";
import { least } from "d3-array";
import { applyGradingRules, type GradingRules, type Mission } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import type { Database, Queryable } from "@/lib/db";
import { readGradingRules } from "./json-columns";

export interface DrawKey {
  readonly assignmentId: string;
  readonly memberId: string;
}

/**
 * How many random variants are tried for each student, to find one that no classmate has. If one
 * variant in ten is still unused, the chance that all 200 tries miss is about one in a billion.
 */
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

/**
 * Chooses the candidate that the fewest classmates already have. In a tie, it chooses the one whose
 * faults the fewest classmates have.
 */
export function chooseLeastTaken(
  candidates: readonly SeedVariant[],
  taken: readonly Omit<SeedVariant, "seed">[],
): SeedVariant {
  return least(candidates, ({ causes, parameters }) => {
    const sameCauses = taken.filter((other) => other.causes === causes);
    const same = sameCauses.filter((other) => other.parameters === parameters);
    // The factor makes one classmate with the identical variant weigh at least as much as any
    // number of classmates who only have the same faults.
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

/**
 * Copies the fields of a mission that decide whether an attempt is complete. A draw stores this
 * copy, so that a later edit of the mission cannot change the student's score.
 *
 * An exam that also asks the student to name the cause of the fault uses `getExamGradingRules` instead.
 */
export const getPlainGradingRules = ({ traffic, goals, rules, review }: Mission): GradingRules => ({
  traffic,
  goals,
  rules,
  review,
});

/**
 * Parses the completion rules that a draw has stored. It returns null for a draw from before
 * release 0.4.0, which has none. The mission's current rules then apply.
 */
export const getGradingRules = ({
  judging,
}: {
  readonly judging: string | null;
}): GradingRules | null => (judging === null ? null : readGradingRules(judging));

/**
 * The mission with the rules that were stored when this user drew the seed. Any other
 * seed gets today's rules.
 */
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
  return row ? applyGradingRules(mission, getGradingRules(row)) : mission;
}

/** Chooses and stores a student's variant of a homework mission, unless they already have one. */
export async function ensureDraw(db: Database, key: DrawKey, mission: Mission): Promise<void> {
  const candidates = drawVariants(mission);
  const { assignmentId } = key;
  const judging = JSON.stringify(getPlainGradingRules(mission));
  await db.$transaction(async (tx) => {
    // This write changes nothing, but locks the assignment. A whole class may start in the same
    // second, and each student's choice must take the earlier choices into account.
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
