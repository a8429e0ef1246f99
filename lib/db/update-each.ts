import { join, raw, type Sql, sqltag } from "@prisma/client/runtime/client";
import type { Queryable } from "./client";

type Columns = Readonly<Record<string, string | number | boolean | Date | null | undefined>>;

export interface RowUpdate {
  readonly key: string;
  /** A column that is undefined keeps its value. */
  readonly data: Columns;
}

const rowsPerStatement = 100;

const quote = (name: string): Sql => raw(`"${name}"`);

/**
 * Gives each row its own values. Prisma would send a statement for each, which costs several times as much.
 * PostgreSQL locks the rows in no fixed order, so the caller must keep other such updates out.
 * @param keyColumn has the `key` of an update in the rows that it changes
 */
export async function updateEach(
  db: Queryable,
  table: string,
  keyColumn: string,
  updates: readonly RowUpdate[],
): Promise<void> {
  const key = quote(keyColumn);
  for (let from = 0; from < updates.length; from += rowsPerStatement) {
    const batch = updates.slice(from, from + rowsPerStatement);
    const assignments = listAssignments(key, batch);
    if (assignments.length === 0) continue;

    await db.$executeRaw(sqltag`
      UPDATE ${quote(table)} SET ${join(assignments)}
      WHERE ${key} IN (${join(batch.map((update) => update.key))})`);
  }
}

/** The `ELSE` also tells PostgreSQL the type of the values. */
function listAssignments(key: Sql, updates: readonly RowUpdate[]): Sql[] {
  const names = new Set(updates.flatMap((update) => Object.keys(update.data)));
  return [...names].flatMap((name) => {
    const cases = updates.flatMap((update) => {
      const value = update.data[name];
      return value === undefined ? [] : sqltag`WHEN ${update.key} THEN ${value}`;
    });
    if (cases.length === 0) return [];
    return sqltag`${quote(name)} = CASE ${key} ${join(cases, " ")} ELSE ${quote(name)} END`;
  });
}
