/** A student's installed commands download the tests of a site that has been updated since. */
import { beforeAll, expect, it } from "vitest";
import { builtEngine } from "@/scripts/build-tools/built-engine";
import { root } from "@/scripts/launcher/root.mjs";
import type { Report } from "../../contract/report";
import { publishFiles } from "../__fixtures__/vitest-lab";
import type { Sandbox } from "../engine/engine";
import { loadQuickJs } from "../engine/quickjs";
import { engineCode } from "../publish/engine-code";
import { gradeHere } from "../publish/publish-lab";

const starter = `export const isSafe = false;
async function write() {}
export async function save() {
  write();
}`;
const test = `
import { simulate } from "@reconcile/vitest";
import { expect, it } from "vitest";
import { isSafe, save } from "./safe";

const plan = { count: 1, processes: ["a", "b"], until: 100 };

it("is safe", () =>
  simulate((t) =>
    t.schedules(plan, async (schedule, sim, mayAddFault) => {
      for (const name of schedule.processes) sim.spawn(name, () => ({}));
      if (mayAddFault()) sim.partition(["a"], ["b"]);
      await sim.run({ until: schedule.until });
      sim.narrate((events) => [{ ...events[0]!, text: "a begins" }]);
      expect(isSafe).toBe(true);
    }),
  ));

it("saves", async () => {
  await save();
  expect(isSafe).toBe(true);
});

const faults = { kinds: ["crash-after-send"], count: 1, horizon: 100 };

it("survives a crash after a send", () =>
  simulate((t) =>
    t.schedules({ count: 5, processes: ["a"], until: 100, faults }, async (schedule, sim) => {
      let lives = 0;
      sim.spawn("a", ({ net }) => {
        lives++;
        setInterval(() => net.send("a", 1), 1);
        return {};
      });
      sim.inject(schedule.faults);
      await sim.run({ until: schedule.until });
      expect(isSafe || lives === 1).toBe(true);
    }),
  ));
`;

let lab: Awaited<ReturnType<typeof publishFiles>>;
beforeAll(async () => {
  lab = await publishFiles({
    "README.md": "# Safe",
    "starter/safe.ts": starter,
    "solution/safe.ts": "export const isSafe = true;\nexport async function save() {}",
    "safe.test.ts": test,
  });
});

const olderHost = { eventsVersion: undefined };

it("reports a failed schedule with only the fields that the host can parse", async () => {
  const files = { "safe.ts": starter };
  const listFields = ({ tests }: Report) => Object.keys(tests[0]?.schedule ?? {}).sort();

  const older = await lab.run(files, olderHost);
  expect(listFields(older)).toEqual(["faults", "processes", "seed", "until"]);
  for (const current of [await lab.run(files), await lab.grade(files)])
    expect(listFields(current)).toEqual(expect.arrayContaining(["added", "happened"]));
});

it("reports a story only to a host that knows of stories", async () => {
  const files = { "safe.ts": starter };
  const story = [{ id: 0, time: 0, process: "a", text: { en: "a begins", zh: "a begins" } }];
  for (const current of [await lab.run(files), await lab.grade(files)])
    expect(current.tests[0]?.story).toEqual(story);

  for (const host of [olderHost, { eventsVersion: 2 }]) {
    const { tests } = await lab.run(files, host);
    expect(tests[0]).toHaveProperty("trace");
    expect(tests[0]).not.toHaveProperty("story");
  }
});

it("still gives a host of 1.4 the fields of that release", async () => {
  const { tests } = await lab.run({ "safe.ts": starter }, { eventsVersion: 2 });
  expect(tests[0]?.schedule).toHaveProperty("happened");
  expect(tests[1]?.failure).toHaveProperty("missingAwaits");
});

it("reports a crash after a send as a plain crash to a host of 1.4 or before", async () => {
  const files = { "safe.ts": starter };
  const crashes = [{ kind: "crash", afterSends: expect.any(Number) }];
  const current = await lab.run(files);
  expect(current.tests[2]?.schedule).toMatchObject({ faults: crashes, happened: crashes });

  for (const host of [olderHost, { eventsVersion: 2 }]) {
    const { tests } = await lab.run(files, host);
    expect(tests[2]?.schedule?.faults).toMatchObject([{ kind: "crash" }]);
    expect(JSON.stringify(tests[2]?.schedule)).not.toContain("afterSends");
  }
});

it("names a missing await in the failure's message", async () => {
  const { tests } = await lab.run({ "safe.ts": starter }, olderHost);
  const failure = tests[1]?.failure;
  expect(failure).not.toHaveProperty("missingAwaits");
  expect(failure?.message?.en).toMatch(/^Is an `await` missing at safe\.ts:4\?/);
  expect(failure?.message?.zh).toMatch(/^safe\.ts:4 是不是漏写了/);
});

it("explains a load error in its message", async () => {
  const files = { "safe.ts": `${starter}\nfetch("/");` };
  const { explanation } = (await lab.run(files)).stop!;
  const { stop } = await lab.run(files, olderHost);
  expect(stop).not.toHaveProperty("explanation");
  expect(stop?.message).toContain(explanation!.en);
  expect(stop?.message).toContain(explanation!.zh);
});

function gradeAsOlderHost(sandbox: Sandbox, source: string): Promise<Report> {
  const drive: Sandbox["drive"] = (modules, limits, start, onEvents) =>
    sandbox.drive(modules, limits, { ...start, ...olderHost }, onEvents);
  return gradeHere({ name: sandbox.name, drive }, lab.manifest, { "safe.ts": source }, 1);
}

it("gives the sandbox of 1.3, which has a deep stack, the fields of that release", async () => {
  const sandbox = await builtEngine(lab.fullBundle);

  const { tests } = await gradeAsOlderHost(sandbox, starter);
  expect(tests[0]?.schedule).not.toHaveProperty("happened");
  expect(tests[1]?.failure?.missingAwaits).toMatchObject([{ at: { line: 4 } }]);

  const { stop } = await gradeAsOlderHost(sandbox, `${starter}\nfetch("/");`);
  expect(stop).toHaveProperty("explanation");
});

it("does not take the sandbox of 1.2, which has a shallow stack, for that of 1.3", async () => {
  const load = await loadQuickJs(await engineCode(root));
  const { tests } = await gradeAsOlderHost(await load(lab.fullBundle), starter);
  expect(tests[1]?.failure).not.toHaveProperty("missingAwaits");
  expect(tests[1]?.failure?.message?.en).toContain("`await` missing");
});
