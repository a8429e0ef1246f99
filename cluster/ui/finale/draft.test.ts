import { expect, it } from "vitest";
import { haveDraftsChanged } from "./draft";

const none = { own: {}, files: {}, errors: [] };
const draftOf = (text: string) => ({ ...none, files: { cni: { "bridge.ts": text } } });

it("keeps a run whose code the drafts would not change", () => {
  expect(haveDraftsChanged(undefined, none)).toBe(false);
  expect(haveDraftsChanged(draftOf("a"), draftOf("a"))).toBe(false);
});

it("starts a new run for a new, edited or reverted draft", () => {
  expect(haveDraftsChanged(undefined, draftOf("a"))).toBe(true);
  expect(haveDraftsChanged(draftOf("a"), draftOf("b"))).toBe(true);
  expect(haveDraftsChanged(draftOf("a"), none)).toBe(true);
});

it("starts a new run to show or clear a compiler's error", () => {
  const broken = { ...none, errors: [{ lab: "cni", at: undefined, message: { en: "", zh: "" } }] };
  expect(haveDraftsChanged(undefined, broken)).toBe(true);
  expect(haveDraftsChanged(broken, none)).toBe(true);
  expect(haveDraftsChanged(broken, broken)).toBe(false);
});
