// @isolated: `pumpTests` keeps listening for unhandled rejections, which hides them from Vitest.
import { readFileSync } from "node:fs";
import path from "node:path";
import { constants, createContext, runInContext } from "node:vm";
import { afterAll, describe, expect, it } from "vitest";
import type { LabManifest } from "@/lib/contract/lab";
import { labSources } from "@/lib/lab-folder/sources";
import { ensureLabsBuilt, readManifest, root } from "@/scripts/shared/built-labs";
import { ReportBuilder, stoppedReport } from "../build-report";
import { compile } from "../compile";
import type { GuestApi } from "../harness/protocol";
import { inspectInV8 } from "../probes/testing/inspect";
import { TrustedGrader } from "../trusted/grader";
import { pumpTests } from "../trusted/pump";
import type { RunTests } from "./examination";
import { outlineOf } from "./outline";
import { drawSheet, type Question, type SheetRequest } from "./sheet";

await ensureLabsBuilt();
const buildDir = path.join(root, "build");
const graders: TrustedGrader[] = [];
afterAll(() => Promise.all(graders.map((grader) => grader.close())));

/** A lab's reference as a submission. It is the author's code, so it needs no sandbox. */
function submitted(id: string) {
  const manifest = readManifest(id) as LabManifest;
  const { solution, starter } = labSources(path.join(root, "labs", id), manifest);
  const grader = new TrustedGrader(manifest, buildDir);
  graders.push(grader);
  const bundle = readFileSync(path.join(buildDir, "labs", id, manifest.bundles.visible), "utf8");
  const run: RunTests = async (files, choices) => {
    const start = { seed: 1, ...choices };
    const about = { ...start, manifest, files, engine: "v8" };
    if (!choices.linesOf) {
      const report = await grader.grade(files, start, 60_000);
      return report ?? stoppedReport(about, { code: "timeout" });
    }
    // The trusted grader records no stack traces, which the lines of events need.
    const context = createContext(constants.DONT_CONTEXTIFY);
    const api = runInContext(bundle, context) as GuestApi;
    for (const module of compile(files, manifest).modules) {
      const filename = `student/${module.path}`;
      const factory: unknown = runInContext(module.code, context, { filename });
      api.define(module.id, factory, JSON.stringify(module.imports));
    }
    const builder = new ReportBuilder({ ...about, hidden: false });
    await pumpTests(api, start, (json) => builder.add(json, 0));
    return builder.finish({ fuel: 0, realMs: 0 });
  };
  const request: SheetRequest = {
    lab: manifest,
    starters: [starter],
    files: solution,
    stages: manifest.groups.map((stage) => stage.id),
    id: "submission",
    draw: 1,
  };
  const draw = (changes: Partial<SheetRequest> = {}, runTests = run): Promise<Question[]> =>
    drawSheet(
      { ...request, ...changes },
      {
        run: runTests,
        outline: async (of) => outlineOf(of),
        inspect: (files, choices) => inspectInV8({ manifest, bundle }, files, choices),
      },
    );
  return { manifest, solution, starter, run, draw };
}

const kindsOf = (questions: readonly Question[]) => questions.map(({ kind }) => kind);

describe("a lab without a simulation", () => {
  const { manifest, solution, starter, run, draw } = submitted("rbac");

  it("asks nothing about the files of other stages", async () => {
    expect(await draw({ paths: [] })).toEqual([]);
  });

  it("gets two changes and a call, the same ones each time, and others in another draw", async () => {
    const questions = await draw();
    expect(kindsOf(questions)).toEqual(["change", "call", "change"]);
    expect(await draw()).toEqual(questions);
    expect(await draw({ draw: 2 })).not.toEqual(questions);
  });

  it("names exactly the tests that fail with the change as it is shown", async () => {
    const changes = (await draw()).filter((question) => question.kind === "change");
    const only = manifest.tests.filter(({ hidden }) => !hidden).map(({ id }) => id);
    expect(changes).toHaveLength(2);
    for (const { file, code, failed } of changes) {
      const lines = (solution[file] ?? "").split("\n");
      const numbers = code.flatMap(({ number }) => number ?? []);
      const shown = code.filter(({ sign }) => sign !== "-").map(({ text }) => text);
      lines.splice(Math.min(...numbers) - 1, numbers.length, ...shown);
      const { tests } = await run({ ...solution, [file]: lines.join("\n") }, { only });
      expect(tests.filter(({ status }) => status === "failed").map(({ id }) => id)).toEqual(failed);
    }
  });

  it("asks only about the stages that were passed", async () => {
    const stage = manifest.groups[0]?.id ?? "";
    const asked = (await draw({ stages: [stage] })).flatMap((question) =>
      question.kind === "change" ? question.failed : [question.test],
    );
    const stages = asked.map((test) => manifest.tests.find(({ id }) => id === test)?.group);
    expect(new Set(stages)).toEqual(new Set([stage]));
  });

  it("has no questions about code that passes no test", async () => {
    const files = Object.fromEntries(Object.keys(starter).map((file) => [file, "throw 1;"]));
    expect(await draw({ files })).toEqual([]);
  });

  it("fails if the sandbox does, instead of asking other questions", async () => {
    const busy: RunTests = async (files, choices) =>
      files === solution
        ? run(files, choices)
        : stoppedReport({ manifest, seed: 1, files, engine: "v8" }, { code: "busy" });
    await expect(draw({}, busy)).rejects.toThrow("busy");
  });
});

it("stops a simulation before the student's code reacts to an event", async () => {
  const { solution, draw } = submitted("raft-election");
  const questions = await draw();
  expect(kindsOf(questions)).toEqual(["change", "trace", "call", "change"]);
  const [stopped] = questions.filter((question) => question.kind === "trace");
  const { trace, trigger, history, reactions, lines } = stopped!;
  expect(history.filter((index) => index >= trigger)).toEqual([]);
  for (const { event } of reactions)
    expect(trace.events[event]?.cause).toBe(trace.events[trigger]?.id);
  const own = reactions.findIndex(({ at }) => at);
  const { file, line } = reactions[own]!.at!;
  expect(solution[file]?.split("\n")[line - 1]?.trim()).toBe(lines[own]);
});
