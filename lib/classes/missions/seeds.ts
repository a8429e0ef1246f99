import { randomInt } from "node:crypto";
import { least } from "d3-array";
import type { Mission } from "@/lib/contract/mission";
import { variantOf } from "@/lib/contract/mission-variant";
import type { Database } from "@/lib/db";

export interface SeedKey {
  readonly assignmentId: string;
  readonly memberId: string;
}

/** If one variant in ten is still free, this many draws miss it once in a billion times. */
const draws = 200;

function drawVariant(mission: Mission) {
  const seed = randomInt(1_000_000, 1_000_000_000);
  const { causes, values } = variantOf(mission, seed);
  return { seed, causes: causes.toSorted().join(), parameters: JSON.stringify(values) };
}

export async function findSeed(db: Database, key: SeedKey): Promise<number | undefined> {
  return (await db.missionSeed.findUnique({ where: { assignmentId_memberId: key } }))?.seed;
}

/**
 * The student's seed, which is chosen on the first call. It gives the variant that the fewest
 * classmates have, and among those, the causes that the fewest have.
 */
export async function ensureSeed(db: Database, key: SeedKey, mission: Mission): Promise<number> {
  const known = await findSeed(db, key);
  if (known !== undefined) return known;
  const candidates = Array.from({ length: draws }, () => drawVariant(mission));
  const { assignmentId } = key;
  return db.$transaction(
    async (tx) => {
      // Locks the assignment: a whole class starts an exam in the same second.
      await tx.assignment.update({ where: { id: assignmentId }, data: { id: assignmentId } });
      const taken = await tx.missionSeed.findMany({ where: { assignmentId } });
      const own = taken.find(({ memberId }) => memberId === key.memberId);
      if (own) return own.seed;
      const chosen = least(candidates, ({ causes, parameters }) => {
        const sameCauses = taken.filter((other) => other.causes === causes);
        const same = sameCauses.filter((other) => other.parameters === parameters);
        return same.length * taken.length + sameCauses.length;
      })!;
      return (await tx.missionSeed.create({ data: { ...key, ...chosen } })).seed;
    },
    { maxWait: 60_000, timeout: 60_000 },
  );
}
