// @isolated: it replaces the browser's storage.
import * as fc from "fast-check";
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from "vitest";
import * as route from "@/app/api/items/route";
import { itemLimits } from "@/lib/contract/work-items";
import { addItems, type Entry } from "@/lib/progress/client/items/records";
import { refusedItems } from "@/lib/progress/client/items/refusals";
import { savedAttempt } from "@/lib/progress/client/testing";
import { checksumOf, packItem } from "@/lib/progress/item-versions";
import { person } from "@/lib/progress/testing";
import { onEachDatabase, onSqlite } from "@/tests/helpers/databases";
import { writeFirstStorage } from "@/tests/helpers/first-storage";
import { callRoute } from "@/tests/helpers/routes";
import { walkRuns } from "@/tests/helpers/walk-seeds";
import { Device, type Tab } from "./devices";

const version = (text: string | null, lineage: Record<string, number>, key = "file/a") =>
  packItem({ key, text, lineage, savedAt: 5 });

onEachDatabase("an account's items", (databases) => {
  async function signedIn() {
    const db = await databases.fresh();
    const viewer = await person(db);
    const post = (body: object, who = viewer) => callRoute(db, route.POST, { viewer: who, body });
    const list = async (sum: number, who = viewer) =>
      (await callRoute(db, route.GET, { viewer: who, search: `?sum=${sum}` })).body;
    return { db, viewer, post, list };
  }

  it("are replaced only by a version that builds on them, and keep any character", async () => {
    const { post, list } = await signedIn();
    const second = version("\0 \ud800 调和", { laptop: 2 });
    await post({ save: [version("first", { laptop: 1 })] });
    expect((await post({ save: [second] })).body).toMatchObject({ saved: ["file/a"], items: [] });
    const behind: Record<string, number>[] = [{ laptop: 1 }, { laptop: 1, phone: 3 }];
    for (const lineage of behind) {
      const { body } = await post({ save: [version("other", lineage)] });
      expect(body).toMatchObject({ saved: [], items: [second] });
    }
    expect(await list(checksumOf(second))).toEqual({});
    expect(await list(0)).toEqual({ checksums: [["file/a", checksumOf(second)]] });
  });

  it("take one of two conflicting saves that arrive at once", async () => {
    const { post } = await signedIn();
    const both = await Promise.all(
      ["a", "b"].map((id) => post({ save: [version(id, { [id]: 1 })] })),
    );
    expect(both.flatMap(({ body }) => body.saved)).toEqual(["file/a"]);
  });

  it("are private, refuse invalid input, and are deleted with the account", async () => {
    const { db, viewer, post, list } = await signedIn();
    const valid = version("mine", { laptop: 1 });
    await post({ save: [valid] });
    const other = await person(db);
    expect(await list(1, other)).toEqual({ checksums: [] });
    expect((await post({ read: ["file/a"] }, other)).body.items).toEqual([]);
    expect((await callRoute(db, route.GET)).status).toBe(401);
    for (const change of [{ key: "" }, { key: "k".repeat(501) }, { text: "{" }, { text: "1" }])
      expect((await post({ save: [{ ...valid, ...change }] })).status).toBe(400);
    await db.user.delete({ where: { id: viewer.id } });
    expect(await db.workItem.count()).toBe(0);
  });
});

describe("items in two browsers", () => {
  const databases = onSqlite();
  beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date"] }));
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  async function twoDevices() {
    const db = await databases.fresh();
    const viewer = await person(db);
    return { db, viewer, laptop: new Device(db, viewer), phone: new Device(db, viewer) };
  }

  async function settle(...tabs: Tab[]): Promise<void> {
    for (const tab of [...tabs, ...tabs]) expect((await tab.comeBack()).isSent).toBe(true);
  }

  const later = () => vi.setSystemTime(Date.now() + 60_000);

  it("follow edits and deletions, and cost one small request while nothing changes", async () => {
    const { laptop, phone } = await twoDevices();
    const first = await laptop.open();
    const second = await phone.open();
    await first.edit({ "file/a": "1", "file/b": "2" });
    await settle(first, second);
    await second.edit({ "file/a": "1 2", "file/b": null });
    await settle(second, first);
    expect(first.texts()).toEqual({ "file/a": "1 2" });
    laptop.requests.length = 0;
    await laptop.open();
    expect(laptop.requests).toEqual(["GET /api/items"]);
    expect(laptop.lastResponse).toEqual({});
  });

  it("send a burst of typing as one request, without being asked", async () => {
    const { db, laptop } = await twoDevices();
    const tab = await laptop.open();
    laptop.requests.length = 0;
    for (const text of ["a", "ab", "abc"]) await tab.edit({ "exercise/x": text });
    await vi.advanceTimersByTimeAsync(1_500);
    await vi.waitFor(async () =>
      expect(await db.workItem.findMany()).toMatchObject([{ text: '"abc"' }]),
    );
    expect(laptop.requests).toEqual(["POST /api/items"]);
  });

  it("do not send an attempt again and again while only its clock runs", async () => {
    const { db, laptop } = await twoDevices();
    const tab = await laptop.open();
    const attempt = savedAttempt();
    await tab.attempts.update(attempt.key, () => attempt);
    await tab.progress.accountItems!.send();
    const send = vi.spyOn(tab.progress.accountItems!, "send");
    const recording = { ...attempt.recording, end: 5_000 };
    await tab.attempts.update(attempt.key, () => ({ ...attempt, recording }));
    await vi.advanceTimersByTimeAsync(60_000);
    expect(send).not.toHaveBeenCalled();
    await tab.progress.accountItems!.send();
    expect((await db.workItem.findMany())[0]?.text).toContain("5000");
  });

  it("keep both texts of a conflict, and join what needs no choice", async () => {
    const { laptop, phone } = await twoDevices();
    const first = await laptop.open();
    const second = await phone.open();
    await first.edit({ "file/gone": "old" });
    await settle(first, second);
    const track = (id: string, startedAt: number) => JSON.stringify({ id, startedAt });
    await first.edit({
      "file/a": "laptop",
      "file/gone": "edited",
      "hints/queue": "2",
      "choice/language": "Go",
      "choice/track": track("node", 9),
    });
    later();
    await second.edit({
      "file/a": "phone",
      "file/gone": null,
      "hints/queue": "1,3",
      "choice/language": "Python",
      "choice/track": track("operators", 8),
    });
    await settle(first, second);
    for (const tab of [first, second]) {
      expect(tab.texts()).toEqual({
        "file/a": "phone",
        "file/a.bak": "laptop",
        "file/gone": "edited",
        "hints/queue": "2,3",
        "choice/language": "Python",
        "choice/track": track("node", 9),
      });
    }
  });

  it("copy an attempt that two devices played, but not one whose clock only ran", async () => {
    const { laptop, phone } = await twoDevices();
    const first = await laptop.open();
    const second = await phone.open();
    const begun = savedAttempt();
    function play(tab: Tab, playedAt: number, lines: string[], end = 9) {
      const added = lines.map((line) => ({ type: "aside" as const, line, at: 3 }));
      const recording = { ...begun.recording, inputs: [...begun.recording.inputs, ...added], end };
      return tab.attempts.update(begun.key, () => ({ ...begun, playedAt, recording }));
    }
    const lastLines = async (tab: Tab) =>
      (await tab.attempts.list()).map(({ recording }) => recording.inputs.at(-1));
    await play(first, 10, []);
    await settle(first, second);
    await play(second, 20, ["one"]);
    later();
    await play(first, 10, [], 99);
    await settle(first, second);
    expect(await lastLines(first)).toMatchObject([{ line: "one" }]);
    await play(first, 30, ["one", "laptop"]);
    await play(second, 40, ["one", "phone"]);
    await settle(first, second);
    expect(await lastLines(first)).toMatchObject([{ line: "phone" }, { line: "laptop" }]);
  });

  it("send what release 1.6 left in a browser at the next visit", async () => {
    const { viewer, laptop, phone } = await twoDevices();
    laptop.use();
    await writeFirstStorage(viewer.id, {
      items: {
        "file/a": { key: "file/a", text: "stored", savedAt: 1 },
        "file/b": { key: "file/b", text: null, savedAt: 1 },
      },
      attempts: { "outage\nfirst": savedAttempt() },
    });
    const buffered = [{ key: "exercise/x", text: "buffered", savedAt: 2 }];
    localStorage.setItem(`reconcile-last-items:${viewer.id}:page`, JSON.stringify(buffered));
    await laptop.open();
    const tab = await phone.open();
    expect(tab.texts()).toEqual({ "file/a": "stored", "exercise/x": "buffered" });
    expect(await tab.attempts.list()).toEqual([savedAttempt()]);
  });

  it("give a restored backup what it has lost", async () => {
    const { db, laptop, phone } = await twoDevices();
    const tab = await laptop.open();
    await tab.edit({ "file/a": "1" });
    await tab.comeBack();
    const backup = await db.workItem.findMany();
    await tab.edit({ "file/a": "1 2", "file/b": "new" });
    await tab.comeBack();
    await db.workItem.deleteMany();
    await db.workItem.createMany({ data: backup });
    await laptop.open();
    expect((await phone.open()).texts()).toEqual({ "file/a": "1 2", "file/b": "new" });
  });

  it("reach the account from a browser whose storage is full", async () => {
    const { laptop, phone } = await twoDevices();
    const tab = await laptop.open();
    const put = vi.spyOn(IDBObjectStore.prototype, "put").mockImplementation(() => {
      throw new DOMException("full", "QuotaExceededError");
    });
    await tab.edit({ "file/a": "1" });
    expect(tab.items.state().problems).toEqual({ "file/a": "full" });
    await tab.progress.accountItems!.send();
    await tab.items.sync();
    expect(tab.items.state().problems).toEqual({});
    put.mockRestore();
    expect((await phone.open()).texts()).toEqual({ "file/a": "1" });
  });

  it("stay in the browser while the account has no room, and say so", async () => {
    const { db, laptop, phone } = await twoDevices();
    const tab = await laptop.open();
    await tab.edit({ "file/dump": "large" });
    await tab.comeBack();
    await db.workItem.updateMany({ data: { bytes: itemLimits.accountBytes } });
    const huge = "x".repeat(itemLimits.itemBytes);
    await tab.edit({ "file/new": "mine", "file/huge": huge });
    expect(await tab.comeBack()).toEqual({ isFetched: true, isSent: false, refused: 2 });
    expect(Object.fromEntries(refusedItems.state())).toEqual({
      "file/new": "account-full",
      "file/huge": "too-large",
    });
    expect(Object.keys((await laptop.open()).texts())).toHaveLength(3);

    await tab.edit({ "file/dump": null, "file/huge": "short" });
    await tab.progress.accountItems!.send();
    expect(refusedItems.state()).toEqual([]);
    expect((await phone.open()).texts()).toEqual({ "file/new": "mine", "file/huge": "short" });
  });

  it("arrive whole when they need many requests", async () => {
    const { laptop, phone } = await twoDevices();
    const tab = await laptop.open();
    const small = Array.from({ length: 120 }, (_, n) => [`file/${n}`, `${n}`]);
    const large = ["a", "b"].map((name) => [
      `file/${name}`,
      name.repeat(itemLimits.itemBytes * 0.6),
    ]);
    await tab.edit(Object.fromEntries([...small, ...large]) as Record<string, string>);
    await tab.comeBack();
    expect(Object.keys((await phone.open()).texts())).toHaveLength(122);
  });

  it("are written in batches, and not all read again after each batch", async () => {
    const { laptop, phone } = await twoDevices();
    const { progress } = await laptop.open();
    const entries = Array.from({ length: 600 }, (_, n): Entry => [`file/${n}`, "text"]);
    const transactions = vi.spyOn(IDBDatabase.prototype, "transaction");
    const announcements = vi.spyOn(BroadcastChannel.prototype, "postMessage");
    onTestFinished(() => void vi.restoreAllMocks());

    await addItems(await progress.opened, entries);
    await progress.accountItems!.exchange();
    announcements.mockClear();
    expect(Object.keys((await phone.open()).texts())).toHaveLength(entries.length);
    expect(transactions.mock.calls.filter(([, mode]) => mode === "readwrite")).toHaveLength(3 * 6);
    expect(announcements).toHaveBeenCalledTimes(2);
  });

  describe("in a random walk", () => {
    const onFiles = ["type", "type", "type", "send", "come back", "reload", "restore"] as const;
    const onCluster = ["change", "change", "look", "look", "wait", "reset", "undo"] as const;
    const networks = ["online", "online", "offline", "no-responses"] as const;
    const step = fc.record({
      action: fc.constantFrom(...onFiles, ...onCluster),
      tab: fc.nat(2),
      key: fc.constantFrom("file/a", "file/b"),
      network: fc.constantFrom(...networks),
    });

    it("lose no word or command, and end with the same texts and cluster in every tab", async () => {
      const db = await databases.fresh();
      const walk = fc.property(fc.array(step, { maxLength: 40, size: "max" }), async (steps) => {
        const viewer = await person(db);
        const laptop = new Device(db, viewer);
        const devices = [laptop, laptop, new Device(db, viewer)];
        const tabs: Tab[] = [];
        for (const device of devices) tabs.push(await device.open());
        const typed: string[] = [];
        const commands: string[] = [];
        /** The cluster that the student changed, reset or restored last. */
        let chosen: string[] = [];
        for (const { action, tab: index, key, network } of steps) {
          const tab = tabs[index]!;
          const { cluster } = tab;
          devices[index]!.network = network;
          later();
          if (action === "type") {
            typed.push(`<${typed.length}>`);
            await tab.edit({ [key]: `${tab.texts()[key] ?? ""}${typed.at(-1)}` });
          } else if (action === "change") {
            commands.push(`create ${commands.length}`);
            await cluster.change(commands.at(-1)!);
            chosen = cluster.changes;
          } else if (action === "reset") {
            if (cluster.commands.length > 0) chosen = [];
            await cluster.reset();
          } else if (action === "undo") {
            if (await cluster.restore()) chosen = cluster.changes;
          } else if (action === "come back") {
            await tab.comeBack();
            await cluster.follow();
          } else if (action === "look" || action === "wait") await cluster[action]();
          else if (action === "send") await tab.progress.accountItems!.send();
          else if (action === "reload") tabs[index] = await devices[index]!.open();
          else {
            const lost = key === "file/a" ? key : { startsWith: "attempt/" };
            await db.workItem.deleteMany({ where: { key: lost } });
          }
        }
        for (const device of devices) device.network = "online";
        await settle(...tabs, ...tabs.slice(0, 2));
        for (const tab of tabs) expect(tab.texts()).toEqual(tabs[0]!.texts());
        const all = Object.values(tabs[0]!.texts()).join();
        for (const word of typed) expect(all).toContain(word);

        for (const { cluster } of tabs) {
          await cluster.follow();
          expect(cluster.changes).toEqual(chosen);
          expect(new Set([cluster.changes, ...cluster.earlier].flat())).toEqual(new Set(commands));
        }
      });
      await fc.assert(walk, walkRuns(12));
    });
  });
});
