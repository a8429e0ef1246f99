// @isolated: it replaces the browser's storage.
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { mostEarlierClusters } from "@/lib/contract/saved-cluster";
import { person } from "@/lib/progress/testing";
import { onSqlite } from "@/tests/helpers/databases";
import { Device, type Tab } from "./devices";

describe("the free cluster on two devices", () => {
  const databases = onSqlite();
  beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }));
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  const moveClock = (minutes: number) => vi.setSystemTime(Date.now() + minutes * 60_000);

  async function settle(...tabs: Tab[]): Promise<void> {
    for (const tab of [...tabs, ...tabs]) {
      await tab.progress.accountItems!.send();
      await tab.cluster.follow();
    }
  }

  /** Both have the cluster with `a`. */
  async function twoTabs() {
    const db = await databases.fresh();
    const viewer = await person(db);
    const laptop = new Device(db, viewer);
    const first = await laptop.open();
    const second = await new Device(db, viewer).open();
    await first.cluster.change("a");
    await settle(first, second);
    expect(second.cluster.commands).toEqual(["a"]);
    return { first, second, laptop, newDevice: () => new Device(db, viewer) };
  }

  it.each([1, -60])("is not replaced by a look, if the clocks differ by %i min", async (skew) => {
    const { first, second } = await twoTabs();
    moveClock(skew);
    await second.cluster.change("b");
    await settle(second);
    moveClock(120);
    await first.cluster.look();
    await settle(first, second);
    for (const { cluster } of [first, second])
      expect([cluster.commands, cluster.earlier]).toEqual([["a", "b"], []]);
  });

  it("is not replaced by a look on a new device that is offline", async () => {
    const { first, newDevice } = await twoTabs();
    const tablet = newDevice();
    tablet.network = "offline";
    const third = await tablet.open();
    moveClock(1);
    await third.cluster.look();
    tablet.network = "online";
    await settle(third, first);
    for (const { cluster } of [first, third])
      expect([cluster.commands, cluster.earlier]).toEqual([["a"], []]);
  });

  it("keeps a look in the terminal while the other device's clock runs", async () => {
    const { first, second } = await twoTabs();
    await first.cluster.wait();
    await second.cluster.look();
    await settle(second, first);
    expect(first.cluster.commands).toEqual(["a", "look"]);
  });

  it("offers both versions of a conflict until the student chooses", async () => {
    const { first, second } = await twoTabs();
    await second.cluster.change("b");
    moveClock(1);
    await first.cluster.change("c");
    await settle(first, second);
    const both = { changes: ["a", "c"], earlier: [["a", "b"]], hasConflict: true };
    for (const { cluster } of [first, second]) expect(cluster.describe()).toMatchObject(both);

    await second.cluster.restore();
    await settle(second, first);
    const chosen = { changes: ["a", "b"], earlier: [["a", "c"]], hasConflict: false };
    for (const { cluster } of [first, second]) expect(cluster.describe()).toMatchObject(chosen);
  });

  it("follows a reset, which the other device can undo after any number of them", async () => {
    const { first, second } = await twoTabs();
    for (let n = 0; n <= mostEarlierClusters; n++) await first.cluster.reset();
    await second.cluster.look();
    await settle(first, second);
    expect(second.cluster.describe()).toMatchObject({
      commands: [],
      earlier: [["a"]],
      hasConflict: false,
    });

    await second.cluster.restore();
    await settle(second, first);
    expect(first.cluster.describe()).toMatchObject({ changes: ["a"], earlier: [] });
  });

  it("deletes the oldest of the earlier clusters", async () => {
    const { first, laptop } = await twoTabs();
    for (let n = 0; n <= mostEarlierClusters; n++) {
      await first.cluster.reset();
      await first.cluster.change(`${n}`);
    }
    const stored = await (await first.progress.opened).all("attempts");
    expect(stored.filter(({ text }) => text !== null)).toHaveLength(mostEarlierClusters + 1);
    expect((await laptop.open()).cluster.earlier.at(-1)).toEqual(["0"]);
  });

  it("costs one small request for a check, while only its clock runs", async () => {
    const { first, laptop } = await twoTabs();
    await first.cluster.wait();
    laptop.requests.length = 0;
    await first.cluster.follow();
    expect([laptop.requests, laptop.lastResponse]).toEqual([["GET /api/items"], {}]);
  });
});
