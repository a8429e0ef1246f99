import { onTestFinished, vi } from "vitest";
import { SqliteConnection } from "@/lib/db/sqlite-connection";

/** Makes SQLite refuse every write as it does on a full disk, until the test ends or calls the result. */
export function fillDisk(): () => void {
  const { execute } = SqliteConnection.prototype;
  const spy = vi.spyOn(SqliteConnection.prototype, "execute");
  onTestFinished(() => spy.mockRestore());

  spy.mockImplementation(function (this: SqliteConnection, sql, args) {
    if (/^\s*(INSERT|UPDATE|DELETE|PRAGMA user_version =)/i.test(sql)) {
      const error = new Error("SQLITE_FULL: database or disk is full");
      throw Object.assign(error, { code: "SQLITE_FULL", rawCode: 13 });
    }
    return execute.call(this, sql, args);
  });
  return () => spy.mockRestore();
}
