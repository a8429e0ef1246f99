import { describe, expect, it } from "vitest";
import type { Recording } from "@/lib/contract/recording";
import type { AttemptStorage, SavedAttempt } from "@/lib/contract/saved-attempt";
import type { Work } from "../store/attempt-repository";
import { PracticeAttempts } from "./practice-attempts";
import { commandsOf, isAhead } from "../store/recordings";

function work(lines: readonly string[], more: Partial<Recording> = {}): Work {
  const runs = lines.map(
    (line, i) => ({ type: "run", lines: [line], isFast: false, at: i + 1 }) as const,
  );
  const recording: Recording = {
    seed: 7,
    locale: "en",
    lineup: { own: [], mistakes: [] },
    kitVersion: "1",
    inputs: [{ type: "save", files: {}, at: 0 }, ...runs],
    end: 9,
    ...more,
  };
  return { recording, sources: {}, isFinished: false, notes: { hints: 0, drafts: {} } };
}

function openBrowser() {
  /** In the order of their last write. */
  const saved = new Map<string, SavedAttempt>();
  const disk = { isFull: false };
  const storage: AttemptStorage = {
    list: async () => [...saved.values()].reverse(),
    async update(key, change) {
      if (disk.isFull) throw new Error("full");
      const next = change(saved.get(key));
      if (next !== saved.get(key)) saved.delete(key);
      saved.set(key, next);
      return true;
    },
  };
  function openTab() {
    let key: string | undefined;
    const memory = { read: () => key, write: (next: string) => void (key = next) };
    /** Loads the page in this tab. */
    return async (query: { seed?: number } = { seed: 7 }) => {
      const repository = new PracticeAttempts("outage", storage, memory, () => query.seed);
      const { run, seed } = await repository.open("own");
      return { repository, seed, commands: run && commandsOf(run.recording) };
    };
  }
  const all = () => [...saved.values()].map(({ recording }) => commandsOf(recording).join(" "));
  return { openTab, all, saved, disk };
}

describe("a practice attempt", () => {
  it("is saved from its first input or hint, and continues in any tab", async () => {
    const { openTab, all } = openBrowser();
    const { repository } = await openTab()();
    await repository.record(work([]));
    expect(all()).toEqual([]);
    await repository.record({ ...work([]), notes: { hints: 1, drafts: {} } });
    expect(all()).toEqual([""]);
    await repository.record(work(["a"]));
    expect(await openTab()({})).toMatchObject({ seed: 7, commands: ["a"] });
    expect(await openTab()({ seed: 8 })).toMatchObject({ seed: 8, commands: undefined });
  });

  it("stays in the list after starting over, which a reload does not undo", async () => {
    const { openTab } = openBrowser();
    const load = openTab();
    const first = await load();
    void first.repository.record(work(["a"]));
    first.repository.startOver();
    const [earlier] = await first.repository.list();
    const { repository, commands } = await load();
    expect(commands).toBeUndefined();
    await repository.open({ key: earlier!.key });
    expect((await load()).commands).toEqual(["a"]);
  });

  it("is never replaced by a second tab's", async () => {
    const { openTab, all } = openBrowser();
    const one = openTab();
    const two = openTab();
    const first = await one();
    await first.repository.record(work(["a"]));
    const second = await two();
    await first.repository.record(work(["a", "fix"]));
    await second.repository.record(work(["a"], { end: 99 }));
    expect(all()).toEqual(["a fix"]);
    await second.repository.record(work(["a", "look"]));
    expect(all()).toEqual(["a fix", "a look"]);
    expect((await one()).commands).toEqual(["a", "fix"]);
    expect((await two()).commands).toEqual(["a", "look"]);
  });

  it("stays as it was when another version continues it", async () => {
    const { openTab, all, saved } = openBrowser();
    await (await openTab()()).repository.record(work(["a"]));
    const [original] = saved.values();
    const { repository } = await openTab()();
    await repository.record(work(["a"], { kitVersion: "2" }));
    await repository.record(work(["a", "b"], { kitVersion: "2" }));
    expect(all()).toEqual(["a", "a b"]);
    expect(saved.get(original!.key)).toBe(original);
  });

  it("is shown after its completion only by a link with its seed", async () => {
    const { openTab } = openBrowser();
    const load = openTab();
    await (await load()).repository.record({ ...work(["fix"]), isFinished: true });
    expect((await load()).commands).toEqual(["fix"]);
    expect((await load({})).commands).toBeUndefined();
  });

  it("reports a full storage until a write succeeds", async () => {
    const { openTab, all, disk } = openBrowser();
    const { repository } = await openTab()();
    disk.isFull = true;
    await repository.record(work(["a"]));
    expect(repository.isUnsaved()).toBe(true);
    disk.isFull = false;
    await repository.record(work(["a"]));
    expect([repository.isUnsaved(), all()]).toEqual([false, ["a"]]);
  });
});

const savedAt = (at: number) => work([], { inputs: [{ type: "save", files: {}, at }] });

it.each([
  ["has one more command", work(["a", "b"]), work(["a"]), true],
  ["has the first command", work(["a"]), work([], { inputs: [] }), true],
  ["has typed more into a file", savedAt(5), savedAt(4), true],
  ["has typed less into a file", savedAt(4), savedAt(5), false],
  ["has only been opened", work([]), work([], { inputs: [] }), false],
  ["has only waited", work(["a"], { end: 99 }), work(["a"]), false],
  ["plays another attempt", work(["x", "y"]), work(["a"]), false],
])("decides whether a tab that %s is ahead", (_, theirs, mine, expected) => {
  expect(isAhead(theirs.recording, mine.recording)).toBe(expected);
});
