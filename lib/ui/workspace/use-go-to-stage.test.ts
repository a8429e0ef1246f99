import { afterEach, expect, it, vi } from "vitest";
import { stageHeading } from "./use-go-to-stage";

afterEach(() => vi.unstubAllGlobals());

it.each(["Stage", "阶段"])("finds a stage in instructions whose headings say %s", (word) => {
  const headings = [12, 1].map((n) => ({ textContent: `${word} ${n} · …`, offsetParent: {} }));
  vi.stubGlobal("document", { querySelectorAll: () => headings });
  expect(stageHeading({ en: "Stage 1: keys", zh: "阶段 1：键" })).toBe(headings[1]);
});
