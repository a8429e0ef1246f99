/**
 * A draw is the question or mission that a student got for one task of an exam. This file reads
 * only the columns that decide a score. A large class has tens of thousands of draws, so the query
 * is raw SQL, for speed. It is sent through Prisma, because our other SQL client (`$sql`) cannot
 * take part in a Prisma transaction.
 */
import type { Queryable } from "@/lib/db";
import { tryReading } from "@/lib/db/json-column";
import { readLargeRows } from "@/lib/db/large-rows";
import { splitIntoBatches } from "../basics/batches";
import { takeTurns } from "../basics/take-turns";
import { readSolution } from "../model/json-columns";
import type { Draw } from "./task-results";

export interface ScoredDraw extends Draw {
  readonly sittingId: string;
  readonly parameters: string;
}

interface DrawRow extends Omit<ScoredDraw, "key"> {
  /** The solution's JSON. It is cut short if its beginning has the whole answer. */
  readonly solution: string | null;
  readonly correctedSolution: string | null;
}

/** Matches the start of a solution's JSON, up to its explanations. */
const leadingAnswer = /^\{"answer":.*?(?=,"reasons":)/;

/** Returns a question's answer key. A mission has no stored solution, so it gets undefined. */
function readKey({ solution, correctedSolution }: DrawRow): Draw["key"] {
  if (correctedSolution !== null) return readSolution(correctedSolution);
  if (solution === null) return undefined;
  // The query may have cut the JSON off after the answer. This closes it, so that it parses.
  const start = leadingAnswer.exec(solution)?.[0];
  if (start === undefined) return readSolution(solution);
  return readSolution(`${start},"reasons":{}}`);
}

/**
 * A score needs only a solution's answer, so the query cuts off the long explanations that follow
 * it. PostgreSQL's JSON operators are no help here: they reject a text that contains `\u0000`.
 */
function selectDraws(db: Queryable, sittingIds: string[]): Promise<DrawRow[]> {
  const placeholders = sittingIds.map((_, index) => `$${index + 1}`).join(", ");
  const statement = `
    SELECT "id", "sittingId", "taskId", "source", "parameters",
      "answer", "lateAnswer", "lateAt", "answeredAt", "savedAt", "checks", "hundredths", "correctedSolution",
      CASE
        WHEN substr("solution", 1, 40) LIKE '{"answer":"%","reasons":%' THEN substr("solution", 1, 40)
        WHEN substr("solution", 1, 160) LIKE '{"answer":"%},"reasons":%' THEN substr("solution", 1, 160)
        ELSE "solution"
      END AS "solution"
    FROM "Draw" WHERE "sittingId" IN (${placeholders})`;
  return readLargeRows(db.$queryRawUnsafe<DrawRow[]>(statement, ...sittingIds));
}

/** Adding a property to Prisma's row, or spreading it, would cost a fifth of reading it. */
function toScoredDraw(row: DrawRow, key: Draw["key"]): ScoredDraw {
  return {
    id: row.id,
    sittingId: row.sittingId,
    taskId: row.taskId,
    source: row.source,
    parameters: row.parameters,
    key,
    answer: row.answer,
    answeredAt: row.answeredAt,
    savedAt: row.savedAt,
    lateAnswer: row.lateAnswer,
    lateAt: row.lateAt,
    checks: row.checks,
    hundredths: row.hundredths,
  };
}

export async function loadScoredDraws(
  db: Queryable,
  sittings: readonly { readonly id: string }[],
): Promise<ScoredDraw[]> {
  const ids = sittings.map(({ id }) => id);
  const draws: ScoredDraw[] = [];
  // Most draws share their answer with many others.
  const keys = new Map<string | null, Draw["key"]>();
  // An SQLite query blocks the process, so students' saves get a turn between small batches.
  for (const batch of splitIntoBatches(ids, 25)) {
    for (const row of await selectDraws(db, batch)) {
      const json = row.correctedSolution ?? row.solution;
      const key = keys.get(json) ?? tryReading(`draw ${row.id}`, () => readKey(row));
      keys.set(json, key);
      draws.push(toScoredDraw(row, key));
    }
    await takeTurns();
  }
  return draws;
}
