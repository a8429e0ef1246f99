import { beforeAll, expect, it } from "vitest";
import { publishFiles } from "@/lib/grader/__fixtures__/vitest-lab";
import { readExample } from "@/tests/helpers/doc-examples";
import type { Finding } from "../../../shared/checks/finding";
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
  const setUp = (sim) => { sim.client("c").send("s", 7); expect(sim.now).toBe(0); return sim.spawn("s", (cap) => new Store(cap)); };
  const play = async ({ faults, until }, sim) => { setUp(sim); sim.inject(faults); await sim.run({ until }); };`;

const inSimulation = (code: string) => `const sim = t.sim(), s = setUp(sim); ${code}`;
const withInvariant = (check: string) =>
  inSimulation(`sim.invariant("a", ${check}); await sim.run()`);

const mistakes: [body: string, said: string][] = [
  [
    "await t.schedules(plan, async (_, sim) => { setUp(sim); await sim.run(); })",
    "sim.inject(schedule.faults)",
  ],
  [
    "await t.schedules(plan, ({ faults }, sim) => { setUp(sim); sim.inject(faults); })",
    "Only 0 of 20 faults",
  ],
  [
    'await t.schedules(withFaults({ kinds: ["crash", "loss"] }), play)',
    'no fault of the kind "loss"',
  ],
  ["await t.schedules(withFaults({ maxDown: 0 }), play)", "no process can crash"],
  ["await t.schedules(withFaults({ count: 0 }), play)", "has no faults"],
  ["await t.schedules(withFaults({ horizon: 900 }), play)", "a run ends at 200 ms"],
  ['await t.schedules(withFaults({ kind: "pause" }), play)', "no option `kind`"],
  ["await t.schedules({ ...plan, count: undefined }, play)", "runs no schedule"],
  ["await t.schedules({ ...plan, network: { drop: 1 } }, play)", "no option `drop`"],
  [
    'await t.schedules({ ...withFaults({ kinds: ["partition"] }), processes: ["s"] }, play)',
    "needs two processes",
  ],
  [
    'await t.schedules({ ...withFaults({ kinds: ["partition"], horizon: 200 }), count: 1 }, play)',
    "lost no message",
  ],
  [inSimulation(""), "never runs"],
  [inSimulation("sim.advance(5)"), "Add `await`"],
  [inSimulation("sim.advanceSync(5)"), "uses promises"],
  [inSimulation("sim.at(9, () => s.crash()); await sim.advance(5)"), "ends before this is due"],
  [
    inSimulation(
      'sim.inject([{ kind: "crash", process: "s", at: 9, for: 1 }]); await sim.advance(5)',
    ),
    "before these faults",
  ],
  [inSimulation('await sim.run(); sim.partition(["c"], ["s"])'), "loses no message"],
  [inSimulation('sim.link("c", "store", { delay: 5 }); await sim.run()'), 'named "store"'],
  ["const sim = t.sim({ network: { loss: 1e-9 } }); setUp(sim); await sim.run()", "never lost"],
  ["const sim = t.sim({ loss: 1 }); setUp(sim); await sim.run()", "no option `loss`"],
  ["await t.sim().run()", "no assertion"],
  [withInvariant("() => s.component.value === 7"), "returns a boolean"],
  [withInvariant("() => [s].some(({ paused }) => paused)"), "returns a boolean"],
  [withInvariant('() => { if (s.paused) "paused"; }'), "returns no string"],
  [withInvariant('async () => (s.paused ? "paused" : undefined)'), "is async"],
  ...[
    '() => { for (const p of [s]) for (const [k] of none) if (p.component[k]) return "lost"; }',
    '() => ([...none].some(([k]) => s.component[k]) ? "lost" : undefined)',
    "() => { for (let i = 0; i < none.size; i++) expect(s.paused).toBe(false); }",
  ].map((check): [string, string] => [withInvariant(check), "never has an item"]),
  [inSimulation('await sim.run(); sim.invariant("a", () => "late")'), "never checked"],
  [
    inSimulation(
      'const one = new Store(), p = sim.spawn("p", () => one); p.crash(); p.restart(); await sim.run()',
    ),
    "same object",
  ],
  [
    inSimulation(
      'class Own extends Store {} const p = sim.spawn("p", (cap) => new Own(cap)); p.crash(); p.restart(); await sim.run()',
    ),
    "variables survive",
  ],
];

const sound = [
  "await t.schedules(plan, play)",
  inSimulation("await sim.run(); s.crash(); s.restart(); expect(s.component.value).toBe(7)"),
  inSimulation("void sim.run(); await new Promise((resolve) => setTimeout(resolve, 5))"),
  inSimulation('sim.partition(["c"], ["s"]); await sim.run()'),
  inSimulation("sim.at(99, () => expect.unreachable()); await sim.advance(5)"),
  withInvariant('() => s.paused && "paused"'),
  withInvariant("() => { expect(s.paused).toBe(false); }"),
  withInvariant('() => { for (const p of [s]) if (p.paused) return "paused"; }'),
  withInvariant('() => { if (s.paused) for (const [k] of none) return "lost " + k; }'),
  withInvariant('() => [s].filter((p) => p.paused).some((p) => p.running) && "paused"'),
];

const firstLine = header.split("\n").length + 1;

async function check(bodies: readonly string[], name = "a.test.ts"): Promise<Finding[]> {
  const tests = bodies.map(
    (body, index) => `it("${index}", () => simulate(async (t) => { ${body} }));`,
  );
  const { manifest, fullBundle, notes } = await publishFiles({
    "a.test.ts": 'it("is visible", () => {});',
    [name]: [header, ...tests].join("\n"),
    "starter/store.ts": "",
    "solution/store.ts": solution["store.ts"],
  });
  return checkSimulations(
    { manifest, bundle: fullBundle, lines: notes.lines, solution },
    notes.earlierRules,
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

it("counts the faults of sound tests, and warns about none", async () => {
  const [counts, ...others] = await check(sound);
  expect(counts?.what.split("\n    ")).toEqual([
    "faults happened:",
    expect.stringMatching(/^a\.0, in 10 runs: \d+ crashes \(c \d+, s \d+\)$/),
    "a.1, in 1 run: 1 crash (s 1)",
    "a.3, in 1 run: 1 partition; messages: 1 lost",
  ]);
  expect(others).toEqual([{ what: "simulated tests do what they appear to" }]);
});

it("ends although the solution searches an erased disk forever", async () => {
  const store = `export function open({ disk }, isNew) {
    if (isNew) { disk.write("entry", 1); disk.sync(); }
    while (disk.read("entry") === undefined);
    return {};
  }`;
  const { manifest, fullBundle, notes } = await publishFiles({
    "a.test.ts": `import { simulate } from "@reconcile/vitest"; import { open } from "./store";
      it("restarts", () => simulate(async (t) => {
        let lives = 0;
        const sim = t.sim();
        sim.spawn("s", (cap) => open(cap, lives++ === 0));
        sim.inject([{ kind: "crash", process: "s", at: 1, for: 1 }]);
        await sim.run({ until: 10 });
        expect(lives).toBe(2);
      }));`,
    "starter/store.ts": 'export function open() { throw new Error("not written yet: open"); }',
    "solution/store.ts": store,
  });
  const lab = { manifest, bundle: fullBundle, lines: notes.lines, solution: { "store.ts": store } };
  expect(JSON.stringify(await checkSimulations(lab))).not.toContain("erases its disk");
});

it("accepts the quick start's crash test, which fails a store that does not sync", async () => {
  const store = readExample("authoring-quick-start.md", "solution/store.ts");
  const starter = store.replace(/.*sync.*/, "");
  const { manifest, fullBundle, notes, grade } = await publishFiles({
    "store.test.ts": readExample("authoring-quick-start.md", "store.test.ts"),
    "starter/store.ts": starter,
    "solution/store.ts": store,
  });
  const lab = { manifest, bundle: fullBundle, lines: notes.lines, solution: { "store.ts": store } };
  const findings = await checkSimulations(lab, notes.earlierRules);
  expect(findings.filter(({ suggestion }) => suggestion)).toEqual([]);
  expect((await grade({ "store.ts": starter })).verdict).toBe("failed");
});
