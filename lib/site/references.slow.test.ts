/** Tries the check for copies on the built-in labs, in the parts of the first track's default plan. */
import { describe, expect, it } from "vitest";
import { countMatches, findReferenceShare } from "@/lib/classes/scoring/reference-share";
import { getLabTexts } from "@/lib/content";
import type { SourceFiles } from "@/lib/contract/report";
import { findLab, readSolutions } from "./labs";
import { loadCodeMatcher } from "./references";

async function measure(id: string, first: number, last: number, files: SourceFiles) {
  const { groups, starter } = (await findLab(id))!;
  const stages = groups.slice(first - 1, last).map((stage) => stage.id);
  const match = (await loadCodeMatcher(id))!;
  return findReferenceShare(countMatches(match({ ...starter, ...files })), stages);
}

describe.each([
  ["reconcile-loop", 1, 4],
  ["workqueue", 1, 7],
  ["workqueue", 8, 11],
  ["informer", 1, 6],
  ["informer", 7, 12],
  ["informer", 13, 14],
  ["scheduler", 1, 3],
  ["scheduler", 4, 8],
  ["scheduler", 9, 10],
  ["admission-chain", 1, 6],
  ["raft-election", 1, 5],
  ["raft-log", 1, 14],
])("%s, stages %i to %i", (id, first, last) => {
  it("finds the reference in each language, and not the lab's second solution", async () => {
    const { files, translated, alternative = {} } = await readSolutions((await findLab(id))!, "zh");

    expect(await measure(id, first, last, files)).toBe(1);
    expect(await measure(id, first, last, translated!)).toBe(1);
    expect((await measure(id, first, last, alternative)) ?? 0).toBeLessThan(0.5);
  });
});

it("finds none of a student's own code in all of a lab's hints", async () => {
  const texts = (await getLabTexts("scheduler", "en"))!;
  const hints = texts.ok ? texts.value.markdown.hints : "";
  const blocks = [...hints.matchAll(/```ts\n([^]*?)```/g)].map(([, code]) => code);
  const files = { "fit.ts": `function fitsRequest() {\n${blocks.join("\n")}}` };

  expect(blocks.length).toBeGreaterThan(10);
  expect(await measure("scheduler", 4, 8, files)).toBeUndefined();
});
