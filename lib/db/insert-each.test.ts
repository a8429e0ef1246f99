import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { insertEach } from "./insert-each";

onEachDatabase("insertEach", (databases) => {
  it("stores rows as Prisma would", async () => {
    const db = await databases.fresh();
    const at = new Date("2030-01-02T03:04:05.678Z");
    const rows = Array.from({ length: 205 }, (_, n) => ({
      id: String(n).padStart(3, "0"),
      at,
      actor: `'; ${n}`,
      action: "delete",
      targetId: n % 2 ? "odd" : undefined,
    }));
    await insertEach(db, "AuditEntry", []);
    await insertEach(db, "AuditEntry", rows);

    const stored = await db.auditEntry.findMany({ where: { at }, orderBy: { id: "asc" } });
    expect(stored).toEqual(
      rows.map((row) => ({ ...row, targetId: row.targetId ?? null, detail: "" })),
    );
  });
});
