import { expect, it } from "vitest";
import * as z from "zod";
import { onEachDatabase } from "@/tests/helpers/databases";
import { freePort } from "@/scripts/shared/free-port";
import { openDatabase } from "./client";
import { outageOf } from "./outage";
import { newId, sql } from "./sql";

const addUser = (id: string) =>
  sql`INSERT INTO "User" ("id", "email", "name") VALUES (${id}, ${id}, ${id})`;

onEachDatabase("a statement in SQL", (databases, provider) => {
  it("reads what Prisma's client wrote, and the other way round", async () => {
    const db = await databases.fresh();
    await db.$sql.run(addUser("ada"));
    const answeredAt = new Date("2030-01-02T03:04:05.060Z");
    const row = { userId: "ada", lesson: "'; ? $1 调和", options: "[]", correct: true, answeredAt };
    await db.quizAnswer.create({ data: { ...row, question: "a" } });
    await db.$sql.run(sql`
      INSERT INTO "QuizAnswer" ("userId", "lesson", "question", "options", "correct", "answeredAt")
      VALUES ('ada', ${row.lesson}, 'b', '[]', ${true}, ${answeredAt})`);
    const both = ["a", "b"].map((question) => ({ ...row, question }));
    expect(await db.quizAnswer.findMany({ where: row, orderBy: { question: "asc" } })).toEqual(
      both,
    );
    expect(
      await db.$sql.rows(
        z.unknown(),
        sql`SELECT * FROM "QuizAnswer" WHERE "answeredAt" = ${answeredAt} ORDER BY "question"`,
      ),
    ).toEqual(both);
    const { createdAt } = await db.user.findFirstOrThrow();
    expect(
      await db.$sql.rows(
        z.unknown(),
        sql`SELECT "createdAt", "disabledAt", (SELECT COUNT(*) FROM "QuizAnswer") AS "count" FROM "User"`,
      ),
    ).toEqual([{ createdAt, disabledAt: null, count: 2 }]);
  });

  it("rejects a row of another shape, and names the column", async () => {
    const db = await databases.fresh();
    const rows = db.$sql.rows(z.object({ n: z.string() }), sql`SELECT COUNT(*) AS "n" FROM "User"`);
    await expect(rows).rejects.toThrow(
      /^Unexpected row \(n: .*expected string.*\) from: SELECT COUNT/,
    );
  });

  it("is undone with its transaction, which frees the connection either way", async () => {
    const db = await databases.fresh();
    // More than the pool has connections.
    for (let n = 0; n < 11; n++) {
      const twice = db.$sql.transaction(async (tx) => {
        await tx.run(addUser("eve"));
        await tx.run(addUser("eve"));
      });
      await expect(twice).rejects.toThrow("UniqueConstraintViolation");
      expect(await db.$sql.transaction((tx) => tx.run(addUser(`ada-${n}`)))).toBe(1);
    }
    await db.$disconnect();
    expect(await db.$sql.rows(z.unknown(), sql`SELECT COUNT(*) AS "n" FROM "User"`)).toEqual([
      { n: 11 },
    ]);
  });

  if (provider === "postgresql") {
    it("is prepared once, and Prisma's are not kept", async () => {
      const db = await databases.fresh();
      for (const id of ["ada", "bob"]) await db.$sql.run(addUser(id));
      await db.user.count();
      expect(
        await db.$queryRaw`SELECT (generic_plans + custom_plans)::int AS runs FROM pg_prepared_statements`,
      ).toEqual([{ runs: 2 }]);
    });
  }

  if (provider === "postgresql") {
    it("fails as an outage when the server is gone", async () => {
      const db = await databases.fresh();
      const url = `postgresql://127.0.0.1:${await freePort()}/none`;
      const gone = openDatabase({ provider, url });
      for (const failure of [
        await db.$sql
          .transaction((tx) => tx.run(sql`SELECT pg_terminate_backend(pg_backend_pid())`))
          .catch(outageOf),
        await gone.$sql.run(sql`SELECT 1`).catch(outageOf),
      ])
        expect(failure).toBe("database-broken");
      await gone.$disconnect();
    });
  }
});

it("new ids sort in the order in which they were made", () => {
  const ids = Array.from({ length: 100 }, newId);
  expect([...new Set(ids)].sort()).toEqual(ids);
});
