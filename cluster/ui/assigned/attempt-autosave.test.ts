import { expect, it, onTestFinished, vi } from "vitest";
import type { Recording } from "@/lib/contract/recording";
import type { Run } from "../store/attempt-repository";
import type { TabMemory } from "../attempts/tab-memory";
import { AttemptAutosave } from "./attempt-autosave";
import type { AssignmentServer, Reply } from "./services";

const serverTime = Date.UTC(2030, 0, 1);

function newTab(): TabMemory {
  let key: string | undefined;
  return { read: () => key, write: (next) => void (key = next) };
}

function setUp() {
  const items = new Map<string, string>();
  const storage = {
    get length() {
      return items.size;
    },
    key: (index: number) => [...items.keys()][index] ?? null,
    getItem: (name: string) => items.get(name) ?? null,
    setItem: (name: string, text: string) => void items.set(name, text),
    removeItem: (name: string) => void items.delete(name),
  } as Storage;
  const saved: Run[] = [];
  /** The replies to the next saves. After them, saves succeed. */
  const failures: Reply<never>[] = [];
  const value = {
    now: serverTime,
    opensAt: null,
    endsAt: null,
    runs: {},
    outcome: "unfinished",
  } as const;
  const server: AssignmentServer = {
    standing: async () => ({ value }),
    start: async (key) => ({
      value: {
        seed: 7,
        judging: null,
        run: saved.at(-1),
        requested: saved.findLast((run) => run.key === key),
      },
    }),
    save: async (run) => failures.shift() ?? (saved.push(run), { value }),
  };
  function openPage(owner = "ada", tab = newTab()): AttemptAutosave {
    const autosave = new AttemptAutosave(server, owner, () => storage, tab);
    autosave.recover();
    return autosave;
  }
  return { items, storage, saved, failures, openPage };
}

function work(lines: readonly string[], isFinished = false) {
  const inputs = lines.map((line, at) => ({ type: "aside", line, at }) as const);
  const recording: Recording = {
    seed: 7,
    locale: "en",
    lineup: { own: [], mistakes: [] },
    inputs,
    end: 9,
  };
  return { recording, sources: {}, isFinished };
}

it("sends work that was finished offline after a reload, dated by the server's clock", async () => {
  const { items, saved, failures, openPage } = setUp();
  const first = openPage();
  await first.sync();
  failures.push("offline", "offline");
  first.record(work(["fix"], true));
  await first.sync();
  expect(saved).toEqual([]);
  expect(first.waiting.some(({ isFinished }) => isFinished)).toBe(true);
  expect((await openPage("bo").open("own"))?.run).toBeUndefined();

  const second = openPage();
  expect((await second.open("own"))?.run).toMatchObject(work(["fix"], true));
  await second.sync();
  expect(saved).toMatchObject([work(["fix"], true)]);
  expect(saved[0]?.playedAt).toBeGreaterThanOrEqual(serverTime);
  expect(items.size).toBe(0);
});

it("keeps the server's time when the computer's clock is changed", async () => {
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const autosave = setUp().openPage();
  await autosave.sync();
  vi.setSystemTime(Date.now() + 3_600_000);
  vi.advanceTimersByTime(5_000);
  expect(autosave.now()).toBe(serverTime + 5_000);
});

it("keeps an attempt under a new key if another tab has continued it", async () => {
  const { saved, failures, openPage } = setUp();
  const autosave = openPage();
  for (const lines of [["a"], ["a", "b"], ["a", "b", "c"]]) {
    if (lines.length === 2)
      failures.push({ code: "recording-conflict", message: "", isTemporary: false });
    autosave.record(work(lines));
    await autosave.sync();
  }
  const [first, second, third] = saved.map(({ key }) => key);
  expect(second).not.toBe(first);
  expect(third).toBe(second);
});

it("leaves another tab's newer version of an attempt in the storage", async () => {
  const { items, openPage } = setUp();
  const playing = openPage();
  const watching = openPage();
  await playing.sync();
  playing.record(work(["look"]));
  watching.recover();
  playing.record(work(["look", "fix"]));
  await watching.sync();
  expect([...items.values()].map((text) => JSON.parse(text))).toMatchObject([
    work(["look", "fix"]),
  ]);
});

it.each([
  ["its own attempt, although another is newer", ["look"], ["fix"]],
  ["the attempt that has continued its own", ["fix", "more"], ["fix", "more"]],
])("a reloaded tab opens %s", async (_, elsewhere, expected) => {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const { openPage } = setUp();
  const tab = newTab();
  for (const [page, lines] of [
    [openPage("ada", tab), ["fix"]],
    [openPage(), elsewhere],
  ] as const) {
    page.record(work(lines));
    await page.sync();
    vi.advanceTimersByTime(1_000);
  }
  expect((await openPage("ada", tab).open("own"))?.run).toMatchObject(work(expected));
});

it("shows a refusal, and keeps the refused work", async () => {
  const { items, failures, openPage } = setUp();
  const autosave = openPage();
  failures.push({ code: "exam-over", message: "Too late", isTemporary: false });
  autosave.record(work(["fix"]));
  await autosave.sync();
  await autosave.sync();
  expect(autosave.state()).toMatchObject({ refusal: { message: "Too late" }, hasUnsent: true });
  expect(items.size).toBe(1);
});

it("reports a failed save, even if the server responds to other requests", async () => {
  const { saved, failures, openPage } = setUp();
  const autosave = openPage();
  failures.push("offline");
  autosave.record(work(["fix"]));
  expect(await autosave.send()).toBe(false);
  expect(await autosave.send()).toBe(true);
  expect(saved).toMatchObject([work(["fix"])]);
});

it("sends the work that another tab has left since this page opened", async () => {
  const { saved, failures, openPage } = setUp();
  const first = openPage();
  const second = openPage();
  failures.push("offline");
  second.record(work(["fix"]));
  await second.sync();
  expect(await first.send()).toBe(true);
  expect(saved).toMatchObject([work(["fix"])]);
});

it("holds work that a full storage has refused, although it can still be read", async () => {
  const { storage, failures, openPage } = setUp();
  const autosave = openPage();
  vi.spyOn(storage, "setItem").mockImplementationOnce(() => {
    throw new DOMException("full", "QuotaExceededError");
  });
  failures.push("offline");
  autosave.record(work(["fix"]));
  autosave.recover();
  expect(await autosave.send()).toBe(false);
  expect(autosave.holdsWork()).toBe(true);
  expect(await autosave.send()).toBe(true);
  expect(autosave.state().isStorageUnavailable).toBe(false);
});
