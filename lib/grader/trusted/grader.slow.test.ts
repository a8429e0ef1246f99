import path from "node:path";
import { afterAll, expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import type { Report } from "@/lib/contract/report";
import { readLab } from "@/lib/lab-folder/sources";
import { ensureLabsBuilt, readManifest, root } from "@/scripts/shared/built-labs";
import { createGraderPool } from "../server/pool";
import { TrustedGrader } from "./grader";

await ensureLabsBuilt();
const lab = "workqueue";
const { solution, starter, mutants } = await readLab(root, lab);
const grader = new TrustedGrader(readManifest(lab) as LabManifest, path.join(root, "build"));
const sandbox = createGraderPool({ size: 1 });
afterAll(() => Promise.all([grader.close(), sandbox.close()]));

const patience = 10 * 60_000;
const outcome = (report: Report | undefined) => [
  report?.verdict,
  report?.traceHash,
  report?.tests.map(({ status }) => status),
];

it("agrees with the sandbox, whatever it graded before", async () => {
  for (const files of [starter, solution, { ...solution, ...mutants[0]?.files }, solution]) {
    expect(outcome(await grader.grade(files, { seed: 3 }, patience))).toEqual(
      outcome(await sandbox.grade({ lab, files, seed: 3 })),
    );
  }
});

it("gives no verdict on a program that never ends, and grades the next one", async () => {
  const endless = { ...solution, "queue.ts": `${solution["queue.ts"]}\nfor (;;);` };
  expect(await grader.grade(endless, { seed: 1 }, 50)).toBeUndefined();
  expect((await grader.grade(solution, { seed: 1 }, patience))?.verdict).toBe("passed");
});
