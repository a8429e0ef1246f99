import { afterEach, expect, it, vi } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import { holdDatabase, whileUnused, withMigrationLock } from "./lock";

afterEach(() => {
  vi.useRealTimers();
});

onEachDatabase("the lock of a migration", (databases) => {
  it("is held for as long as the work takes, though its connection is idle; the next one says for whom it waits", async () => {
    await databases.fresh();
    vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
    const target = databases.target();
    const order: string[] = [];
    let second: Promise<void> | undefined;
    await withMigrationLock(target, async () => {
      // Pools close a connection that has been idle for ten seconds.
      await vi.advanceTimersByTimeAsync(60_000);
      const said = await new Promise<string>((resolve) => {
        second = withMigrationLock(
          target,
          async () => {
            order.push("second");
          },
          { say: resolve },
        );
        second.then(
          () => resolve("it did not wait"),
          (error: unknown) => resolve(String(error)),
        );
      });
      expect(said).toMatch(
        target.provider === "postgresql"
          ? new RegExp(`reconcile on .*, process ${process.pid} to finish checking`)
          : /another process to finish checking/,
      );
      order.push("first");
    });
    while (order.length < 2) await vi.advanceTimersByTimeAsync(50);
    await second;
    expect(order).toEqual(["first", "second"]);
  });

  it("ends a wait that is called off", async () => {
    await databases.fresh();
    const stop = new AbortController();
    await withMigrationLock(databases.target(), async () => {
      const waiting = withMigrationLock(
        databases.target(),
        () => Promise.reject(new Error("must not run")),
        { say: () => stop.abort(new Error("called off")), signal: stop.signal },
      );
      await expect(waiting).rejects.toThrow("called off");
    });
  });
});

onEachDatabase("a database", (databases) => {
  it("can be had alone only while no server uses it", async () => {
    const db = await databases.fresh();
    await db.user.count();
    const release = await holdDatabase(databases.target());
    expect(await whileUnused(databases.target(), () => Promise.resolve("alone"))).toBeUndefined();
    await db.$disconnect();
    await release();
    expect(await whileUnused(databases.target(), () => Promise.resolve("alone"))).toBe("alone");
  });
});
