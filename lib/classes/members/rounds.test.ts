import * as fc from "fast-check";
import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { createClass } from "@/tests/helpers/score-history";
import { restoreRounds, setAside } from "./rounds";

/** A student's rounds so far. The last may be a make-up that has not started. */
const history = fc.record({
  rounds: fc.subarray([-1, 0, 1, 2], { minLength: 1 }),
  isLastPlanned: fc.boolean(),
});

onEachDatabase("the sittings of two merged entries", (databases) => {
  it("fit into one entry with the counted ones last, and get their rounds back", async () => {
    const { db, ada, bob, assignmentId } = await createClass(await databases.fresh());
    const load = (memberId: string) =>
      db.examSitting.findMany({
        where: { memberId },
        include: { assignment: true },
        orderBy: { round: "asc" },
      });

    const property = fc.asyncProperty(fc.tuple(history, history), async (histories) => {
      await db.examSitting.deleteMany();
      for (const [at, { rounds, isLastPlanned }] of histories.entries()) {
        const { memberId } = at === 0 ? ada : bob;
        const data = rounds.map((round) => {
          const isPlanned = isLastPlanned && round > 0 && round === rounds.at(-1);
          return { assignmentId, memberId, round, startedAt: isPlanned ? null : new Date() };
        });
        await db.examSitting.createMany({ data });
      }
      const counted = await load(ada.memberId);
      const others = await load(bob.memberId);
      const moveOthers = (memberId: string) =>
        db.examSitting.updateMany({
          where: { id: { in: others.map(({ id }) => id) } },
          data: { memberId },
        });

      const former = await setAside(db, counted, others);
      await moveOthers(ada.memberId);
      expect((await load(ada.memberId)).map(({ id }) => id)).toEqual(
        [
          ...others.filter(({ startedAt }) => startedAt),
          ...counted,
          ...others.filter(({ startedAt }) => !startedAt),
        ].map(({ id }) => id),
      );

      await moveOthers(bob.memberId);
      await restoreRounds(db, bob.memberId, former);
      expect(await load(bob.memberId)).toEqual(others);
    });
    await fc.assert(property, { numRuns: 30, seed: 1 });
  });
});
