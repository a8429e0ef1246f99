import { expect, it } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { isUniqueViolation } from "./client";
import { runInSnapshot } from "./snapshot";
import { updateEach } from "./update-each";

onEachDatabase("updateEach", (databases, provider) => {
  it("stores each row's own values as Prisma would", async () => {
    const db = await databases.fresh();
    const ids = Array.from({ length: 205 }, (_, n) => String(n).padStart(3, "0"));
    const at = new Date("2030-01-02T03:04:05.678Z");
    const before = { name: "old", passwordHash: "old", disabledAt: null, sessionVersion: 1 };
    await db.user.createMany({ data: ids.map((id) => ({ id, email: id, ...before })) });

    const changes = ids.map((_, n) =>
      n % 2 ? { name: `'; ${n}`, disabledAt: at } : { passwordHash: null, sessionVersion: n },
    );
    const updates = ids.map((key, n) => ({ key, data: changes[n]! }));
    await updateEach(db, "User", "id", updates.slice(0, -1));

    expect(await db.user.findMany({ orderBy: { id: "asc" } })).toMatchObject(
      changes.map((change, n) => (n < 204 ? { ...before, ...change } : before)),
    );
    expect(await db.user.count({ where: { disabledAt: at } })).toBe(102);
  });

  it("reports a taken value as a unique violation, as Prisma does", async () => {
    const db = await databases.fresh();
    await db.user.createMany({ data: ["a", "b"].map((id) => ({ id, email: id, name: id })) });

    const update = updateEach(db, "User", "id", [{ key: "a", data: { email: "b" } }]);
    await expect(update).rejects.toSatisfy(isUniqueViolation);
    const byPrisma = db.user.updateMany({ where: { id: "a" }, data: { email: "b" } });
    await expect(byPrisma).rejects.toSatisfy(isUniqueViolation);
  });

  // SQLite has one writer at a time.
  if (provider !== "postgresql") return;

  it("repeats a snapshot whose row has changed", async () => {
    const db = await databases.fresh();
    const where = { id: "a" };
    await db.user.create({ data: { ...where, email: "a", name: "old" } });

    await runInSnapshot(db, async (inside) => {
      const { name } = await inside.user.findUniqueOrThrow({ where });
      if (name === "old") await db.user.update({ where, data: { name: "concurrent" } });
      await updateEach(inside, "User", "id", [{ key: "a", data: { name: `${name}, then ours` } }]);
    });
    expect(await db.user.findUnique({ where })).toMatchObject({ name: "concurrent, then ours" });
  });
});
