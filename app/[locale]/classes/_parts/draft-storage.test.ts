import { afterEach, beforeEach, expect, it, vi } from "vitest";
import { memoryStorage } from "@/tests/helpers/memory-storage";
import { emptyDraft, FormDraft, removeAllDrafts } from "./draft-storage";

let stored = memoryStorage();
let inTab = memoryStorage();

beforeEach(() => {
  [stored, inTab] = [memoryStorage(), memoryStorage()];
  vi.stubGlobal("window", { localStorage: stored, sessionStorage: inTab });
  vi.stubGlobal("document", { cookie: "" });
});
afterEach(() => void vi.unstubAllGlobals());

it("restores what two tabs typed, and only in the same form", () => {
  const first = new FormDraft("a");
  const second = new FormDraft("a");
  first.set("score", "9,5");
  second.set("reason", "Shown in class");
  expect(new FormDraft("a").state()).toEqual({
    fields: { score: "9,5", reason: "Shown in class" },
    isRestored: true,
  });
  expect(new FormDraft("b").state()).toEqual(emptyDraft);
});

it("removes every draft, and nothing else", () => {
  for (const key of ["a", "b"]) new FormDraft(key).set("score", "9,5");
  stored.setItem("theme", "dark");
  removeAllDrafts();
  expect([stored.length, stored.key(0)]).toEqual([1, "theme"]);
});

it.each(["markSaved", "discard"] as const)("stores nothing after %s", (end) => {
  new FormDraft("a").set("score", "9,5");
  expect(stored.length).toBe(1);
  new FormDraft("a")[end]();
  expect(stored.length).toBe(0);
});

it("keeps a draft only as long as its tab on a shared computer", () => {
  document.cookie = "theme=dark; reconcile-shared=1";
  new FormDraft("a").set("score", "9,5");
  expect(new FormDraft("a").state().fields).toEqual({ score: "9,5" });
  expect([stored.length, inTab.length]).toEqual([0, 1]);
  removeAllDrafts();
  expect(inTab.length).toBe(0);
});

it("remembers the stored values from which a draft was begun, until it is saved", () => {
  const draft = new FormDraft("a");
  draft.show({ points: "10" });
  draft.set("points", "20");

  const restored = new FormDraft("a");
  restored.show({ points: "15" });
  expect(restored.describeEdit()).toEqual({ shown: { points: "15" }, base: { points: "10" } });

  restored.markSaved();
  restored.show({ points: "20" });
  expect([restored.state(), stored.length]).toEqual([emptyDraft, 0]);
  expect(restored.describeEdit()).toEqual({ shown: { points: "20" }, base: { points: "20" } });
});

it("keeps what is typed while a save is in flight, also after a reload", () => {
  const draft = new FormDraft("a");
  draft.show({ name: "A", code: "1" });
  draft.set("name", "B");
  const sent = draft.state().fields;
  draft.set("code", "2");

  draft.markSaved(sent);
  expect(new FormDraft("a").state().fields).toHaveProperty("code", "2");

  const saved = { name: "B", code: "1" };
  draft.show(saved);
  const reloaded = new FormDraft("a");
  reloaded.show(saved);
  for (const each of [draft, reloaded]) {
    expect(each.state().fields).toEqual({ name: "B", code: "2" });
    expect(each.describeEdit()).toEqual({ shown: saved, base: saved });
  }
});
