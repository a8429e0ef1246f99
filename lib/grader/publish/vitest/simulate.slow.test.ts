import { beforeAll, expect, it } from "vitest";
import { formatFaults } from "@/lib/sim";
import { readExample } from "@/tests/helpers/doc-examples";
import {
  inFolder,
  publishFiles,
  runUnderVitest,
  type PublishedLab,
} from "../../__fixtures__/vitest-lab";
import { inspectInV8 } from "../../probes/testing/inspect";

const retry = readExample("authoring-faults.md", "solution/retry.ts");
const solution = {
  "retry.ts": retry,
  "counter.ts": `export class Counter {
    constructor(private cap) { this.count = cap.disk.read("count") ?? 0; }
    onMessage() { this.cap.disk.write("count", ++this.count); this.cap.disk.sync(); }
  }
  export const notify = (listener) => listener(1);`,
};
const starter = {
  "retry.ts": retry.replace(/.*timer.*\n/g, ""),
  "counter.ts": `let count = 0;
  export class Counter { get count() { return count; } onMessage() { count++; } }
  export const notify = (listener) => { try { listener(2); } catch {} };`,
};
const tests = {
  "1-retry.test.ts": readExample("authoring-faults.md", "retry.test.ts"),
  "2-kernel.test.ts": `import { simulate } from "@reconcile/vitest";
    import { History } from "@/lib/sim";
    import { notify } from "./counter";
    import { askTime } from "./retry";
    const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
    it("survives a crash", () => simulate(async (t) => {
      const sim = t.sim();
      const node = sim.spawn("n1", (cap) => new (t.afresh().counter.Counter)(cap));
      sim.client("c1").send("n1", "add");
      await sim.advance(10);
      sim.invariant("the count stays", () => (node.component?.count === 0 ? "it is 0" : undefined));
      node.crash();
      sim.at(15, () => node.restart());
      await sim.advance(10);
      expect(node.component.count).toBe(1);
    }));
    it("is not awaited", () => {
      simulate((t) => {
        t.seeds(2, async () => {
          const sim = t.sim();
          sim.spawn("server", ({ net }) => ({ onMessage: (from) => net.send(from, 1) }));
          const answered = new Promise((resolve) => {
            sim.spawn("a", async ({ net }) => resolve(await askTime(net)));
          });
          sim.at(10, sim.partition(["a"], ["server"]));
          await sim.advance(1000);
          await answered;
        });
      });
    });
    it("has the simulation's timers, and then the usual ones again", async () => {
      const fired = [];
      await simulate(async (t) => {
        const sim = t.sim();
        const start = Date.now();
        for (const name of ["a", "b"])
          sim.spawn(name, async () => { await sleep(60_000); fired.push([name, new Date() - start]); });
        sim.process("a").crash();
        await sim.run();
        expect(History).toBeDefined();
      });
      await sleep(5);
      expect(fired).toEqual([["b", 60_000]]);
    });`,
  "3-caught.test.ts": `import { simulate } from "@reconcile/vitest";
    import { notify } from "./counter";
    it("a", () => simulate((t) => t.seeds(3, () => notify((n) => expect(n).toBe(1)))));`,
};

let lab: PublishedLab;
beforeAll(async () => {
  lab = await publishFiles({
    ...tests,
    ...inFolder("starter", starter),
    ...inFolder("solution", solution),
  });
});

const runVitest = (code: Record<string, string>, testFiles: Record<string, string> = tests) =>
  runUnderVitest({ ...testFiles, ...inFolder("solution", code) });

it("passes the solution under Vitest too", async () => {
  expect((await runVitest(solution)).map(({ failureMessages }) => failureMessages)).toEqual(
    lab.manifest.tests.map(() => []),
  );
});

it("runs a test that only starter/ has under Vitest, but not a copy", async () => {
  const write = (title: string) =>
    `import { one } from "./work"; it("${title}", () => expect(one).toBe(1));`;
  const results = await runVitest(
    { "work.ts": "export const one = 1;", "a (1).test.ts": write("solved") },
    inFolder("starter", {
      "work.ts": "export const one = 0;",
      "a (1).test.ts": write("copy"),
      "b.test.ts": write("only here"),
    }),
  );
  expect(results).toMatchObject([
    { title: "solved", status: "passed" },
    { title: "only here", status: "passed" },
  ]);
});

it("shows a lost message with its seed and schedule, in both engines and under Vitest", async () => {
  const onServer = await lab.grade(starter);
  const inBrowser = await lab.run(starter);
  const codes = ["assertion", "violation", "stuck", undefined, "assertion"];
  expect(onServer.tests.map(({ failure }) => failure?.code)).toEqual(codes);
  expect(inBrowser.traceHash).toBe(onServer.traceHash);
  const { failure, seed, schedule, trace } = onServer.tests[0]!;
  expect(failure).toMatchObject({ expected: '"12:00"', actual: "undefined" });
  expect(schedule?.faults).toMatchObject([{ kind: "partition" }]);
  expect(trace?.events.map(({ kind }) => kind)).toContain("drop");

  const results = await runVitest(starter);
  // Only a lab notices the assertion that the code has caught.
  const statuses = ["failed", "failed", "failed", "passed", "passed"];
  expect(results.map(({ status }) => status)).toEqual(statuses);
  const [message] = results[0]!.failureMessages!;
  expect(message).toContain(`Seed ${seed}`);
  expect(message).toContain(formatFaults(schedule!.faults));
  expect(message).toMatch(/server +client\n[^]*✗.*\(lost: partition\)/);
});

it("leaves the simulations of earlier tests out of a test that runs alone", async () => {
  const { id } = lab.manifest.tests[3]!;
  const alone = await lab.run(starter, { only: [id] });
  expect(alone.tests.find((test) => test.id === id)).toMatchObject({
    status: "passed",
    virtualMs: 60_000,
  });
});

it("shows a line's values with their process", async () => {
  const only = [lab.manifest.tests[0]!.id];
  const code = {
    ...starter,
    "retry.ts": starter["retry.ts"].replace("net.send", "console.log(1), $&"),
  };
  const { observations } = await inspectInV8(lab, code, { only });
  expect(observations).toMatchObject([{ type: "printed", process: "client", virtualMs: 0 }]);
});

it("reports the events that the guide's store test names", async () => {
  const read = (name: string) => readExample("authoring-faults.md", name);
  const store = read("solution/store.ts");
  const forgetful = { "store.ts": store.replace("this.cap.disk.sync();", "") };
  const check = "expect(store.component?.get(key)).toBe(value);";
  const narrated = await publishFiles({
    "store.test.ts": read("store.test.ts").replace(check, `{ ${read("name the events")} $& }`),
    "solution/store.ts": store,
    ...inFolder("starter", forgetful),
  });

  const { story, trace } = (await narrated.grade(forgetful)).tests[0]!;
  const reply = trace!.events.find(({ id }) => id === story![0]!.id);
  expect(reply).toMatchObject({ kind: "send", detail: { message: { key: "k0" } } });
  expect(story![1]!.text!.en).toBe("store has lost k0");
});

it("has the same example in the Chinese guide", () => {
  const withoutWords = (page: string) =>
    ["solution/retry.ts", "retry.test.ts", "solution/store.ts", "store.test.ts"].map((name) =>
      readExample(page, name).replace(/\/\/.*|^it\(.*/gm, ""),
    );
  expect(withoutWords("authoring-faults.zh.md")).toEqual(withoutWords("authoring-faults.md"));
});
