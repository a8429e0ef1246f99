import { beforeAll, describe, expect, it } from "vitest";
import { publishFiles, runUnderVitest, type PublishedLab } from "../../__fixtures__/vitest-lab";

const work = `
  export class Refused extends Error {}
  export let total = 0;
  export const add = () => ++total;
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));

  export class Node {
    #answer = () => {};
    replies = [];
    constructor(cap) { this.cap = cap; this.number = add(); }
    static create(cap) { return new Node(cap); }
    onMessage(from, message) { this.#answer(message); }
    async ask() {
      for (const n of [1, 2, 3]) {
        this.cap.net.send("echo", n);
        await new Promise((resolve) => (this.#answer = resolve));
        this.replies.push(this.cap.clock.now());
      }
    }
    later(ms, callback) { setTimeout(callback, ms); }
    refuse() { throw new Refused(); }
  }
  export const tick = (ticks) => ({
    onStart() {
      void (async () => {
        await null;
        await null;
        for (;;) { await sleep(10); ticks.push(1); }
      })();
    },
  });
  export const readClocks = () => [Date.now(), performance.now(), Math.random()];`;

const header = `import { simulate } from "@reconcile/vitest";
  import { afterEach, describe, expect, it, vi } from "vitest";
  import { Node, Refused, add, readClocks, tick, total } from "./work";
  const sleep = (ms) => new Promise((resolve) => setTimeout(resolve, ms));
  const test = (title, body) => it(title, () => simulate((t) => body(t.sim({ network: { delay: 10 } }), t)));
  const spawnEcho = (sim) => sim.spawn("echo", ({ net }) => ({ onMessage: net.send }));`;

const tests = {
  "1-async.test.ts": `${header}
    test("continues async code that a handler has started", async (sim) => {
      spawnEcho(sim);
      const node = sim.spawn("n", (cap) => {
        const made = new Node(cap);
        void made.ask();
        return made;
      });
      await sim.advance(1000);
      expect(node.component.replies).toEqual([20, 40, 60]);
    });
    test("keeps the timers of a test's script that a process has woken", async (sim) => {
      spawnEcho(sim);
      const node = sim.spawn("n", (cap) => new Node(cap));
      const script = (async () => {
        await node.component.ask();
        await sleep(100);
        return sim.now;
      })();
      sim.at(70, () => node.crash());
      await sim.run();
      expect(await script).toBe(160);
    });`,
  "2-crash.test.ts": `${header}
    const spawnClass = (sim, name, Class) => sim.spawn(name, (cap) => new Class(cap));
    test("gives each life its own module variables", async (sim, t) => {
      const nodes = [
        sim.spawn("a", (cap) => new Node(cap)),
        spawnClass(sim, "b", Node),
        sim.spawn("c", Node.create),
        sim.spawn("d", (cap) => new t.student.work.Node(cap)),
      ];
      for (const node of nodes) { node.crash(); node.restart(); }
      expect(nodes.map(({ component }) => component.number)).toEqual([1, 1, 1, 1]);
      expect(total).toBe(0);
    });
    test("keeps a life's modules while it waits", async (sim) => {
      const seen = [];
      for (const name of ["a", "b"])
        sim.spawn(name, async () => { add(); await Promise.resolve(); add(); await sleep(1); seen.push(total); });
      await sim.run();
      expect(seen).toEqual([2, 2]);
    });
    test("recognizes the classes of every life", (sim) => {
      const { component } = sim.spawn("n", (cap) => new Node(cap));
      expect(component).toBeInstanceOf(Node);
      expect(component).not.toBeInstanceOf(Refused);
      expect(() => component.refuse()).toThrow(Refused);
    });
    test("loses a timer that a call of the test has set", async (sim) => {
      const fired = [];
      for (const name of ["a", "b"])
        sim.spawn(name, (cap) => new Node(cap)).component.later(5, () => fired.push(name));
      sim.process("a").crash();
      await sim.run();
      expect(fired).toEqual(["b"]);
    });
    test("loses a timer that was set after an await", async (sim) => {
      const ticks = [];
      const node = sim.spawn("n", () => tick(ticks));
      sim.at(25, () => node.crash());
      await sim.advance(100);
      expect(ticks).toHaveLength(2);
    });
    it("crashes one of two processes", async () => {
      let starts = 0;
      const plan = { count: 1, processes: ["a", "b"], faults: { kinds: ["crash"], count: 1, horizon: 50 }, until: 100 };
      await simulate((t) => t.schedules(plan, async ({ processes, faults }, sim) => {
        for (const name of processes) sim.spawn(name, () => ({ onStart: () => void starts++ }));
        sim.inject(faults);
        await sim.run();
      }));
      expect(starts).toBe(3);
    });`,
  "3-spies.test.ts": `${header}
    afterEach(() => { vi.restoreAllMocks(); vi.useRealTimers(); });
    const waitInProcess = (ms) => simulate(async (t) => {
      const sim = t.sim();
      sim.spawn("n", (cap) => new Node(cap)).component.later(ms, () => {});
      await sim.run();
      expect([sim.now, Date.now(), +new Date()]).toEqual([ms, Date.UTC(2026, 0, 1) + ms, Date.now()]);
    });
    it.each([false, true])("spies on a timer, with fake timers: %s", async (isFaked) => {
      if (isFaked) vi.useFakeTimers();
      const spy = vi.spyOn(globalThis, "setTimeout");
      await waitInProcess(60_000);
      expect(spy).toHaveBeenCalledExactlyOnceWith(expect.any(Function), 60_000);
    });
    const mockClocks = () => {
      vi.spyOn(Date, "now").mockReturnValue(1);
      vi.spyOn(performance, "now").mockReturnValue(2);
      vi.spyOn(Math, "random").mockReturnValue(0.5);
    };
    it("mocks the clocks before", () => {
      mockClocks();
      return simulate((t) => { t.sim(); expect(readClocks()).toEqual([1, 2, 0.5]); });
    });
    test("mocks the clocks inside", () => {
      mockClocks();
      vi.spyOn(globalThis, "setTimeout");
      expect(readClocks()).toEqual([1, 2, 0.5]);
    });
    it("has the usual timers afterwards", async () => expect(await sleep(1)).toBeUndefined());
    test("refuses to fake time inside", () => {
      expect(() => vi.useFakeTimers()).toThrow("sim.advance");
      expect(() => vi.setSystemTime(0)).toThrow("sim.advance");
    });
    describe.concurrent("concurrent", () => { it.each([10, 20, 30])("waits %i ms", waitInProcess); });`,
};

const publishLab = (files: Record<string, string>) =>
  publishFiles({ ...files, "starter/work.ts": "", "solution/work.ts": work });

describe("inside simulate", () => {
  let lab: PublishedLab;
  beforeAll(async () => void (lab = await publishLab(tests)));

  it("has these rules in both engines", async () => {
    expect((await lab.run({ "work.ts": work })).verdict).toBe("passed");
  });

  it("has them under Vitest too", async () => {
    const results = await runUnderVitest({ ...tests, "solution/work.ts": work });
    expect(results.flatMap(({ failureMessages }) => failureMessages)).toEqual([]);
    expect(results).toHaveLength(lab.manifest.tests.length);
  });
});

it("names the line of an error in a process's module under Vitest", async () => {
  const [result] = await runUnderVitest({
    "solution/work.ts": 'type A = 1;\n\nexport function start() {\n  throw new Error("no");\n}',
    "a.test.ts": `import { simulate } from "@reconcile/vitest"; import { start } from "./work";
      it("a", () => simulate(async (t) => { const sim = t.sim(); sim.spawn("n", () => start()); await sim.run(); }));`,
  });
  expect(result?.failureMessages?.join()).toMatch(/work\.ts(\?\w+)?:4:/);
});

it("refuses a solution that fails a hidden test, and prints the schedule", async () => {
  const plan = `{ count: 5, processes: ["a", "b"], faults: { count: 9, horizon: 50 }, until: 100 }`;
  const publishing = publishLab({
    "faults.test.ts": 'it("a", () => {});',
    "faults.hidden.test.ts": `${header}
      it("b", () => simulate((t) => t.schedules(${plan}, async ({ faults }, sim) => {
        sim.client("a"); sim.client("b"); sim.inject(faults); await sim.run();
        expect(faults.map(({ kind }) => kind)).not.toContain("partition");
      })));`,
  });
  await expect(publishing).rejects.toThrow(/The schedule with seed \d+:\n.* ms: partition/);
});
