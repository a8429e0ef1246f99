import { beforeAll, expect, it } from "vitest";
import { inFolder, publishFiles } from "@/lib/grader/__fixtures__/vitest-lab";
import { readExample } from "@/tests/helpers/doc-examples";
import type { SourceFiles } from "@/lib/contract/report";
import { parseMutants } from "@/lib/lab-folder/mutants";
import type { Finding } from "../../../shared/checks/finding";
import { findIdleAssertions } from "../../../shared/checks/wrong-code/idle-assertions";
import { checkSimulations } from ".";

const solution = {
  "store.ts": `export class Store {
    constructor(cap) { this.cap = cap; this.value = cap?.disk.read("value"); }
    onMessage(from, value) { this.cap.disk.write("value", (this.value = value)); this.cap.disk.sync(); }
  }`,
};

const header = `import { simulate } from "@reconcile/vitest"; import { Store } from "./store";
  const plan = { count: 10, processes: ["c", "s"], until: 200, faults: { kinds: ["crash"], count: 2, horizon: 100 } };
  const withFaults = (changes) => ({ ...plan, faults: { ...plan.faults, ...changes } });
  const none = new Map();
  const setUp = (sim) => { sim.client("c").send("s", 7); expect(sim.now).not.toBeGreaterThan(0); return sim.spawn("s", (cap) => new Store(cap)); };
  const play = async ({ faults, until }, sim) => { setUp(sim); sim.inject(faults); await sim.run({ until }); };`;

const inSimulation = (code: string) => `const sim = t.sim(), s = setUp(sim); ${code}`;
const withInvariant = (check: string) =>
  inSimulation(`sim.invariant("a", ${check}); await sim.run()`);

const unneeded = "no mistake fails";
const unviolated = "no mistake violates";

const mistakes: [body: string, said: string][] = [
  [
    "await t.schedules(plan, async (_, sim) => { setUp(sim); await sim.run(); })",
    "sim.inject(schedule.faults)",
  ],
  ["await t.schedules(plan, ({ faults }, sim) => { setUp(sim); sim.inject(faults); })", unneeded],
  [
    'await t.schedules(withFaults({ kinds: ["crash", "loss"] }), play)',
    'no fault of the kind "loss"',
  ],
  ["await t.schedules(withFaults({ maxDown: 0 }), play)", unneeded],
  ["await t.schedules(withFaults({ count: 0 }), play)", unneeded],
  ["await t.schedules(withFaults({ horizon: 900 }), play)", unneeded],
  ['await t.schedules(withFaults({ kind: "pause" }), play)', "no option `kind`"],
  ["await t.schedules({ ...plan, network: { drop: 1 } }, play)", "no option `drop`"],
  [
    'await t.schedules({ ...withFaults({ kinds: ["partition"] }), processes: ["s"] }, play)',
    'names "partition", but',
  ],
  [
    'await t.schedules({ ...withFaults({ kinds: ["partition"], horizon: 200 }), count: 1 }, play)',
    unneeded,
  ],
  [inSimulation("await sim.run(); s.crash; expect(s.component.value).toBe(7)"), unneeded],
  [
    inSimulation(
      'sim.spawn("tail", (cap) => new Store(cap)); sim.client("d").send("tail", 7); await sim.run(); s.crash()',
    ),
    'No test crashes "tail"',
  ],
  [inSimulation(""), "never runs"],
  [inSimulation("sim.advance(5)"), "Add `await`"],
  [inSimulation("sim.advanceSync(5)"), "uses promises"],
  [inSimulation("sim.at(9, () => s.crash()); await sim.advance(5)"), "ends before this is due"],
  [
    inSimulation(
      'sim.inject([{ kind: "crash", process: "s", at: 9, for: 1 }]); await sim.advance(5)',
    ),
    unneeded,
  ],
  [inSimulation('await sim.run(); sim.partition(["c"], ["s"])'), unneeded],
  [inSimulation('sim.link("c", "store", { delay: 5 }); await sim.run()'), 'named "store"'],
  ["const sim = t.sim({ network: { loss: 1e-9 } }); setUp(sim); await sim.run()", unneeded],
  ["const sim = t.sim({ loss: 1 }); setUp(sim); await sim.run()", "no option `loss`"],
  ["await t.sim().run()", "no assertion"],
  [withInvariant("() => [s].every(({ paused }) => !paused)"), unviolated],
  [withInvariant('() => { if (s.paused) "paused"; }'), unviolated],
  ...[
    '() => { for (const p of [s]) for (const [k] of none) if (p.component[k]) return "lost"; }',
    '() => ([...none].some(([k]) => s.component[k]) ? "lost" : undefined)',
    "() => { for (let i = 0; i < none.size; i++) expect(s.paused).toBe(false); }",
  ].map((check): [string, string] => [withInvariant(check), unviolated]),
  [inSimulation('await sim.run(); sim.invariant("a", () => "late")'), "never checked"],
  [
    inSimulation("sim.at(9, () => expect(1).toBe(2)); await sim.advance(5)"),
    "assertion never runs",
  ],
  [
    inSimulation(
      'const one = new Store(), p = sim.spawn("p", () => one); p.crash(); p.restart(); await sim.run()',
    ),
    unneeded,
  ],
  [
    inSimulation(
      'class Own extends Store {} const p = sim.spawn("p", (cap) => new Own(cap)); p.crash(); p.restart(); await sim.run()',
    ),
    "variables survive",
  ],
];

const restart = "await sim.run(); s.crash(); s.restart(); await sim.advance(1);";
const guarding = (...checks: string[]) =>
  inSimulation(
    `await sim.run(); ${checks.map((check) => `sim.invariant("a", ${check});`).join("\n")}
    sim.inject([{ kind: "crash", process: "s", at: 5, for: 1 }]); await sim.run()`,
  );

const sound = [
  inSimulation(`${restart} expect(s.component.value).toBe(7)`),
  // Even the solution fails the next two without their faults, and the second never ends then.
  inSimulation(
    `const old = s.component; ${restart} expect(s.component === old).toBe(false); expect(s.component.value).toBe(7)`,
  ),
  inSimulation(
    "await sim.run(); s.crash(); while (s.running) await sim.advance(1); s.restart(); expect(s.component.value).toBe(7)",
  ),
  // The first invariant ends the run before the second can fail.
  guarding(
    "() => s.running || s.durable().value === 7",
    '() => !s.running || s.component.value === 7 || "lost"',
  ),
  guarding("() => { if (s.running) expect(s.component.value).toBe(7); }"),
  inSimulation("void sim.run(); await new Promise((resolve) => setTimeout(resolve, 5))"),
  inSimulation("sim.at(99, () => expect.unreachable()); await sim.advance(5)"),
];

const firstLine = header.split("\n").length + 1;

async function checkLab(
  tests: SourceFiles,
  solution: SourceFiles,
  starter: SourceFiles,
  mutantsYaml = "",
): Promise<Finding[]> {
  const files = { ...tests, ...inFolder("solution", solution), ...inFolder("starter", starter) };
  const { manifest, fullBundle: bundle, notes, grade } = await publishFiles(files);
  const { mutants } = parseMutants(mutantsYaml, solution);
  const reports = new Map<SourceFiles, ReturnType<typeof grade>>();

  const lab = { manifest, bundle, ...notes, solution };

  const fatal = await findIdleAssertions(lab);
  const findings = await checkSimulations(lab, { starter, mutants }, async (code, test) => {
    const report = reports.get(code) ?? grade(code);
    reports.set(code, report);
    return (await report).tests.some(({ id, status }) => id === test && status === "failed");
  });
  return [...findings, ...fatal.map((suggestion) => ({ what: "", suggestion }))];
}

/** Checks a lab whose starter does not sync. */
function check(bodies: readonly string[], name = "a.test.ts"): Promise<Finding[]> {
  const tests = bodies.map(
    (body, index) => `it("${index}", () => simulate(async (t) => { ${body} }));`,
  );
  return checkLab(
    { "a.test.ts": 'it("is visible", () => {});', [name]: [header, ...tests].join("\n") },
    solution,
    { "store.ts": solution["store.ts"].replace("this.cap.disk.sync();", "") },
  );
}

let warnings: string[];
beforeAll(async () => {
  const findings = await check(
    mistakes.map(([body]) => body),
    "a.hidden.test.ts",
  );
  warnings = findings.flatMap(({ suggestion }) => suggestion?.split("\n") ?? []);
});

it.each(mistakes.map(([body, said], index) => ({ body, said, line: firstLine + index })))(
  "names the line of: $body",
  ({ said, line }) => {
    const onLine = warnings.filter((text) => text.includes(`a.hidden.test.ts:${line}:`));
    expect(onLine).toContainEqual(expect.stringContaining(said));
  },
);

it("notices that no test needs the disk", () => {
  expect(warnings).toContainEqual(expect.stringContaining("erases its disk"));
});

it("says what the faults of sound tests catch, and warns about none", async () => {
  expect(await check(sound)).toEqual([
    ...[0, 1, 2, 3, 4].map((test) => ({
      what: `the starter fails a.${test} because of its faults (1 run with 1 crash [s 1])`,
    })),
    { what: "each invariant catches a mistake" },
  ]);
});

it("names the assertions that no mistake fails, but not one that an earlier failure hides", async () => {
  const assertions = [
    "expect(s.component.value).toBe(7)",
    "expect([s.component.value]).toBeTruthy()",
    "expect(s.component.value).toBe(s.component.value)",
    "expect(s.component.value).toBeDefined()",
    "expect(s.component).not.toBeUndefined()",
  ];
  const findings = await check([
    `const sim = t.sim(), s = setUp(sim); ${restart} ${assertions.join(";\n")}`,
  ]);

  expect(findings.flatMap(({ suggestion }) => suggestion ?? [])).toEqual([
    expect.stringContaining(`fails at a.test.ts:${firstLine + 1}, a.test.ts:${firstLine + 2}. `),
  ]);
});

it("takes away each kind of lost message, and pauses", async () => {
  const ask = (times: string) =>
    `export const ask = ({ net }) => { for (const ms of ${times}) setTimeout(() => net.send("s", 1), ms); return {}; };`;
  const tests = [
    ["{}", 'sim.at(5, sim.partition(["c"], ["s"]))'],
    ["{}", 'sim.link("c", "s", { loss: 1 })'],
    ["{ network: { loss: 1 } }", ""],
    [
      "{}",
      'const p = sim.process("s"); sim.at(1, () => p.pause()); sim.at(3, () => { const was = p.paused; p.resume(); sim.at(4, () => was && s.take()); })',
    ],
  ].map(
    ([options, fault]) => `it("a", () => simulate(async (t) => {
      const sim = t.sim(${options}), s = sim.client("s"); sim.spawn("c", (cap) => ask(cap)); ${fault};
      sim.at(5, () => sim.link("c", "s", { loss: 0 })); await sim.run(); expect(s.take()).not.toEqual([]);
    }));`,
  );
  const imports = 'import { simulate } from "@reconcile/vitest"; import { ask } from "./ask";';
  const findings = await checkLab(
    { "a.test.ts": imports + tests.join("") },
    { "ask.ts": ask("[1, 9]") },
    { "ask.ts": ask("[1]") },
  );
  expect(findings).toEqual(
    tests.map(() => ({ what: expect.stringContaining("the starter fails") })),
  );
});

it("ends although the solution searches an erased disk forever", async () => {
  const store = `export function open({ disk }, isNew) {
    if (isNew) { disk.write("entry", 1); disk.sync(); }
    while (disk.read("entry") === undefined);
    return {};
  }`;
  const tests = {
    "a.test.ts": `import { simulate } from "@reconcile/vitest"; import { open } from "./store";
      it("restarts", () => simulate(async (t) => {
        let lives = 0;
        const sim = t.sim();
        sim.spawn("s", (cap) => open(cap, lives++ === 0));
        sim.inject([{ kind: "crash", process: "s", at: 1, for: 1 }]);
        await sim.run({ until: 10 });
        expect(lives).toBe(2);
      }));`,
  };
  const findings = await checkLab(tests, { "store.ts": store }, { "store.ts": "" });
  expect(JSON.stringify(findings)).not.toContain("erases its disk");
});

it("accepts the guide's crash test, and warns about each copy whose faults miss the work", async () => {
  const read = (name: string) => readExample("authoring-faults.md", name);
  const test = read("store.test.ts");
  const copies = {
    "between-events.test.ts": test.replace(', "crash-after-send"', ""),
    "idle.test.ts": test
      .replace('["store"]', '["idle"]')
      .replace("sim.inject", 'sim.client("idle"); $&'),
    "late.test.ts": test.replace("100 * n", "600 + 50 * n"),
    "misspelled.test.ts": test
      .replace('send("store"', 'send("stor"')
      .replace(/.*not.toEqual.*/, ""),
    "unawaited.test.ts": test.replace(
      /const acknowledged[^]*toBe\(value\);/,
      "(async () => { await sim.clock.sleep(1); $& })();",
    ),
  };

  // This starter fails every test, with faults or without them.
  const [caught, warned] = await checkLab(
    { "store.test.ts": test, ...copies },
    { "store.ts": read("solution/store.ts") },
    { "store.ts": "" },
    read("mutants.yaml"),
  );
  expect(caught?.what).toMatch(/^mutant replies-first fails store\.keeps.* after a send/);
  expect(warned?.suggestion?.match(/\S+\.test\.ts/g)).toEqual(Object.keys(copies));
});
