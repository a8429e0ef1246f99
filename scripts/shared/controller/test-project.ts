/** `reconcile test` in a controller project. The project's code runs in this process, without a sandbox. */
import path from "node:path";
import * as z from "zod";
import type { Tests } from "@/examples/controller/environment";
import { exitCodes } from "../grading/print";
import { loadModule, loadProject } from "../real-cluster/project";
import { studentStack } from "../real-cluster/stack";
import { Refusal } from "../student/messages";
import type { Terminal } from "../student/terminal";
import { message } from "./messages";
import { simulate, type SimulationResult } from "./simulate";

/** Seed 0 has no faults, so a plain bug is reported without them. */
const allSeeds = Array.from({ length: 31 }, (_, seed) => seed);
const linesOfHistory = 20;
const testsSchema = z.object({ tests: z.record(z.string(), z.function()) });

export async function testProject(
  terminal: Terminal,
  folder: string,
  options: { readonly only?: string | true; readonly seed?: number },
): Promise<void> {
  if (Object.keys(options).some((name) => !["only", "seed", "lang"].includes(name)))
    throw new Refusal(message("unknownOption"));
  const replayed = options.seed;
  const tests = selectTests(folder, options.only);
  const load = () => loadProject(folder);
  const say = (text: string) => console.log(text.replace(/^(?=.)/gm, "    "));
  const { lang: locale } = terminal;
  let passed = 0;
  let runs = 0;
  for (const [name, test] of tests) {
    let outcome: SimulationResult = { history: [], gaps: new Set() };
    let seed = 0;
    for (seed of replayed === undefined ? allSeeds : [replayed]) {
      runs++;
      outcome = await simulate({ load, test, seed, locale });
      if (outcome.failure) break;
    }
    const { failure, history, gaps } = outcome;
    console.log(`${failure ? "✗" : "✓"} ${name}`);
    if (replayed !== undefined) say([message("allRequests")[locale], ...history].join("\n"));
    else if (failure)
      say([message("lastRequests")[locale], ...history.slice(-linesOfHistory)].join("\n"));
    for (const gap of gaps) say(gap);
    if (!failure) {
      passed++;
      continue;
    }
    say(`\n${message(seed === 0 ? "withoutFaults" : "withSeed", { seed })[locale]}`);
    say(studentStack(failure.error, [folder]));
    say(`${message("replay", { name: JSON.stringify(name), seed })[locale]}\n`);
  }
  terminal.say(message("summary", { passed, total: tests.length, runs }));
  process.exitCode = passed === tests.length ? exitCodes.passed : exitCodes.failed;
}

function selectTests(folder: string, only: string | boolean = ""): [string, Tests[string]][] {
  const { exports } = loadModule(path.join(folder, "tests.ts"));
  const isValid = testsSchema.safeParse(exports).success;
  const all = isValid ? Object.entries((exports as { tests: Tests }).tests) : [];
  if (all.length === 0) throw new Refusal(message("noTests"));
  const selected = all.filter(([name]) => typeof only === "string" && name.includes(only));
  if (selected.length > 0) return selected;
  const list = all.map(([name]) => `  ${name}`).join("\n");
  throw new Refusal(message("unknownTest", { name: only === true ? "" : String(only), list }));
}
