/**
 * A lab's exercise "Break it" has several numbered bugs. This file draws one for each user, and
 * only that bug counts for the user's assignment.
 */
import { randomInt } from "node:crypto";
import { min } from "d3-array";
import * as z from "zod";
import type { Database } from "@/lib/db";
import { sql } from "@/lib/db/sql";
import { requireStaff, type Scope } from "../model/access";
import { entriesThatAre } from "../model/entry-status";

/**
 * The number of the user's bug, which is drawn on the first call. It is one of those that the
 * fewest classmates have. It is drawn again only if the lab no longer has it.
 * @param bugs the numbers of the lab's bugs, at least one
 * @param drawable those of them that a new draw may take, at least one
 */
export async function ensureBug(
  db: Database,
  userId: string,
  lab: string,
  bugs: readonly number[],
  drawable = bugs,
): Promise<number> {
  const where = { userId_lab: { userId, lab } };
  /** The number of a stored bug, if the lab still has it. */
  const findOfferedBug = (draw: { bug: string } | null) =>
    bugs.find((bug) => String(bug) === draw?.bug);
  const storedBug = findOfferedBug(await db.bugDraw.findUnique({ where }));
  if (storedBug !== undefined) return storedBug;
  const asStudent = { role: "student", ...entriesThatAre.present };
  return db.$transaction(
    async (tx) => {
      const entries = await tx.classMember.findMany({
        where: { userId, ...asStudent, class: { archivedAt: null } },
        orderBy: { classId: "asc" },
      });
      const classIds = entries.map(({ classId }) => classId);
      // These updates only lock rows. Locking the classes makes classmates who start together draw
      // one after the other. Locking the user makes two of their tabs get the same bug.
      for (const id of classIds) await tx.class.updateMany({ where: { id }, data: { id } });
      await tx.user.updateMany({ where: { id: userId }, data: { id: userId } });
      const drawnMeanwhile = findOfferedBug(await tx.bugDraw.findUnique({ where }));
      if (drawnMeanwhile !== undefined) return drawnMeanwhile;
      const taken = await tx.bugDraw.findMany({
        where: {
          lab,
          user: { memberships: { some: { classId: { in: classIds }, ...asStudent } } },
        },
      });
      const chosen = chooseRarest(drawable, taken);
      const bug = String(chosen);
      await tx.bugDraw.upsert({ where, create: { userId, lab, bug }, update: { bug } });
      return chosen;
    },
    { maxWait: 60_000, timeout: 60_000 },
  );
}

const drawRow = z.object({ lab: z.string(), bug: z.string() });

/** The numbers of the bugs that have been drawn for the user, by lab. */
export async function listOwnBugs(db: Database, userId: string): Promise<Map<string, number>> {
  const draws = await db.$sql.rows(
    drawRow,
    sql`SELECT "lab", "bug" FROM "BugDraw" WHERE "userId" = ${userId}`,
  );
  return new Map(draws.map(({ lab, bug }) => [lab, Number(bug)]));
}

/** Chooses at random among the bugs that were drawn least often. */
function chooseRarest(bugs: readonly number[], taken: readonly { bug: string }[]): number {
  const countUses = (bug: number) => taken.filter((draw) => draw.bug === String(bug)).length;
  const fewest = min(bugs, countUses);
  const rarest = bugs.filter((bug) => countUses(bug) === fewest);
  return rarest[randomInt(rarest.length)]!;
}

/** For a class's staff: the number of a member's bug, if one has been drawn. */
export async function findMemberBug(
  scope: Scope,
  memberId: string,
  lab: string,
): Promise<number | undefined> {
  const { id: classId } = await requireStaff(scope);
  const draw = await scope.db.bugDraw.findFirst({
    where: { lab, user: { memberships: { some: { id: memberId, classId } } } },
  });
  return draw ? Number(draw.bug) : undefined;
}
