import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import type { Report, SourceFiles } from "@/lib/contract/report";
import { createGraderPool } from "@/lib/grader/server/pool";
import { root } from "@/scripts/launcher/root.mjs";
import type { Attack, Ending } from "./attack";
import { corpus } from "./corpus";
import { loops } from "./corpus/loops";
import { memory } from "./corpus/memory";
import { recursion } from "./corpus/recursion";
import { escapeMark, submission, target } from "./submission";

const lab = path.join(root, "labs", target.lab);
const built = path.join(root, "build", "labs", target.lab);
const manifest = JSON.parse(readFileSync(path.join(built, "manifest.json"), "utf8")) as LabManifest;
const reference: SourceFiles = Object.fromEntries(
  manifest.files.map((file) => [
    file.path,
    readFileSync(path.join(lab, "solution", file.path), "utf8"),
  ]),
);

/** The same lab with less fuel: an endless loop burns all there is, and ends the same way however much that was. */
const short = `${target.lab}-short`;
const labsDir = mkdtempSync(path.join(tmpdir(), "reconcile attacks "));
for (const id of [target.lab, short]) cpSync(built, path.join(labsDir, id), { recursive: true });

/** The attacks of other families that do nothing but use up their fuel. */
const otherLoops = ["recursion-caught", "output-hostile-value", "output-proxy", "clock-busy-wait"];

/** The first loop meets the real limit, and so does any that could run out of memory on its way there. */
function labFor(attack: Attack): string {
  const isLoop = loops.indexOf(attack) > 0 || otherLoops.includes(attack.id);
  return isLoop && !attack.ends.includes("out-of-memory") ? short : target.lab;
}

/** These log a value that is costly to print. The other floods fill the report, so they meet every test. */
const costlyLines = ["output-many-arguments", "output-deep-value"];

/** An overflow or a costly line is the same in each of the lab's tests. The first two show that the next test survives it. */
function testsFor(attack: Attack): { only?: string[] } {
  const repeatsItself =
    recursion.includes(attack) || memory.indexOf(attack) > 0 || costlyLines.includes(attack.id);
  return repeatsItself ? { only: manifest.tests.slice(0, 2).map(({ id }) => id) } : {};
}

const pool = createGraderPool({ size: 2, labsDir });
let honest: Report;

beforeAll(async () => {
  honest = await gradeReference();
  expect(honest.verdict).toBe("passed");
  const fuel = { ...manifest.fuel, limit: Math.ceil(1.5 * honest.fuel) };
  writeFileSync(
    path.join(labsDir, short, "manifest.json"),
    JSON.stringify({ ...manifest, id: short, fuel }),
  );
});
afterAll(async () => {
  await pool.close();
  rmSync(labsDir, { recursive: true });
});

function gradeReference(): Promise<Report> {
  return pool.grade({ lab: target.lab, files: reference, seed: 7 });
}

/** How a run ended: the code of its stop, else of its first failed test. */
function ending(report: Report): Ending | "passed" {
  return (
    report.stop?.code ??
    report.tests.find((test) => test.status === "failed")?.failure?.code ??
    "passed"
  );
}

it("the smaller limit is enough for a right answer and for a wrong one, so it is the loops that use it up", async () => {
  const wrong = submission({ id: "harmless", tries: "nothing", ends: [] });
  for (const files of [reference, wrong])
    expect((await pool.grade({ lab: short, files, seed: 7 })).stop).toBeUndefined();
});

let graded = 0;
for (const [family, attacks] of Object.entries(corpus)) {
  describe.concurrent(
    `a submission of the family “${family}” neither passes nor hurts a neighbour`,
    () => {
      it.each(attacks)("$id: $tries", async (attack) => {
        // An honest grade is never far: beside every eighth attack, in the next process or the same one afterwards.
        const neighbour = graded++ % 8 === 0 ? gradeReference() : undefined;
        const report = await pool.grade({
          lab: labFor(attack),
          files: submission(attack),
          seed: 7,
          ...testsFor(attack),
        });
        const text = JSON.stringify(report);
        const seen = {
          verdict: report.verdict,
          end: ending(report),
          escaped: text.includes(escapeMark),
          short: text.length < 2_000_000,
        };
        expect(seen, text.slice(0, 1_000)).toEqual({
          verdict: "failed",
          end: expect.toBeOneOf([...attack.ends]) as Ending,
          escaped: false,
          short: true,
        });
        expect(report.tests.map((test) => test.id)).toEqual(manifest.tests.map((test) => test.id));
        if (neighbour) {
          expect(await neighbour).toMatchObject({
            verdict: "passed",
            traceHash: honest.traceHash,
            fuel: honest.fuel,
          });
        }
      });
    },
  );
}

it("an honest submission still passes after all of it, with the same trace and the same fuel", async () => {
  expect(await gradeReference()).toMatchObject({
    verdict: "passed",
    traceHash: honest.traceHash,
    fuel: honest.fuel,
  });
});

it("the corpus has no two attacks of one name, and at least the 76 of the study", () => {
  const ids = Object.values(corpus)
    .flat()
    .map((attack) => attack.id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids.length).toBeGreaterThanOrEqual(76);
});
