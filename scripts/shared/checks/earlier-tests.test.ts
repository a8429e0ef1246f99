import path from "node:path";
import { afterAll, expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import { TrustedGrader } from "@/lib/grader/trusted/grader";
import { readLab } from "@/lib/lab-folder/sources";
import { ensureLabsBuilt, readManifest, root } from "../built-labs";
import { earlierTestsCheck } from "./earlier-tests";

await ensureLabsBuilt();
const { solution, starter } = await readLab(root, "workqueue");
const manifest = readManifest("workqueue") as LabManifest;
const trusted = new TrustedGrader(manifest, path.join(root, "build"));
afterAll(() => trusted.close());

const visible = manifest.tests.filter(({ hidden }) => !hidden);
const ids = visible.map(({ id }) => id);
const firstOf = (stage: string): string => visible.find(({ group }) => group === stage)?.id ?? "";
const passesEarlierTests = earlierTestsCheck(solution, ids, trusted);
const unwritten = (file: string, killedBy: string) =>
  passesEarlierTests({ killedBy, files: { [file]: starter[file] ?? "" } });

it("notices an earlier test that catches a mutant", async () => {
  expect(await unwritten("delaying.ts", firstOf("timer"))).toBe(true);
  expect(await unwritten("delaying.ts", firstOf("rate-limited"))).toBe(false);
});

it("notices a test that reaches the mutant's file only through an import", async () => {
  const later = visible.filter(({ group }) => group === "delaying").map(({ id }) => id);
  const loaded = await trusted.filesLoaded(solution, ids);
  expect([...(loaded.get(firstOf("queue")) ?? [])]).not.toContain("delaying.ts");
  const check = earlierTestsCheck(solution, later, trusted);
  const files = { "queue.ts": starter["queue.ts"] ?? "" };
  expect(await check({ killedBy: later.at(-1) ?? "", files })).toBe(false);
});

it("runs every earlier test that the reference does not pass", async () => {
  const check = earlierTestsCheck(starter, ids, trusted);
  const files = { "delaying.ts": solution["delaying.ts"] ?? "" };
  expect(await check({ killedBy: firstOf("delaying"), files })).toBe(false);
});
