import { expect, it } from "vitest";
import { formatListedFault, listFaults } from "../../contract/fault-list";
import type { SchedulePlan, TestContext } from "./api";
import { TestRun } from "./context";

const drain = () => new Promise<void>((resolve) => setImmediate(resolve));
const plan: SchedulePlan = { count: 1, processes: ["a", "b"], until: 100 };

/** Runs a test that fails on a schedule, and returns the faults that its report lists. */
async function listFaultsOf(
  play: Parameters<TestContext<unknown>["schedules"]>[1],
  changes: Partial<SchedulePlan> = {},
) {
  const run = new TestRun({
    seed: 7,
    sources: new Map(),
    drain,
    whenDrained: setImmediate,
    drainRejections: drain,
    traced: true,
  });
  const search = run.context(() => ({})).schedules({ ...plan, ...changes }, play);
  await expect(search).rejects.toThrow("wrong");
  return listFaults(run.faults!.report()).map((fault) => formatListedFault(fault, "en"));
}

it("lists the faults that the test causes itself, with the times that they had", async () => {
  const faults = await listFaultsOf((_, sim) => {
    const [a, b] = ["a", "b"].map((name) => sim.spawn(name, () => ({})));
    sim.at(10, () => a!.crash());
    sim.at(10, () => a!.restart());
    sim.at(20, () => sim.at(35, sim.partition(["a"], ["b"])));
    sim.at(40, () => b!.pause());
    sim.at(50, () => b!.crash());
    sim.inject([{ kind: "clock", process: "a", at: 60, for: 1e9, skew: 5 }]);
    sim.runSync({ until: 100 });
    throw new Error("wrong");
  });
  expect(faults).toEqual([
    "10 ms: crash a, and restart it at once",
    "20–35 ms: partition a ↔ b",
    "40–50 ms: pause b",
    "50 ms to the end: crash b",
    "60 ms to the end: clock of a: skew 5 ms, drift 0.0 %",
  ]);
});

it("lists overlapping crashes as one, and no fault that never happened", async () => {
  const faults = await listFaultsOf((_, sim) => {
    sim.spawn("a", () => ({}));
    sim.inject([
      { kind: "crash", process: "a", at: 10, for: 20 },
      { kind: "crash", process: "a", at: 20, for: 20 },
      { kind: "pause", process: "a", at: 25, for: 5 },
      { kind: "network", at: 90, for: 5, loss: 1 },
    ]);
    sim.runSync({ until: 50 });
    throw new Error("wrong");
  });
  expect(faults).toEqual(["10–40 ms: crash a"]);
});

it("does not list a crash that the program's own exception causes", async () => {
  const faults = await listFaultsOf((_, sim) => {
    const onStart = () => {
      throw new Error("a bug");
    };
    sim.spawn("a", () => ({ onStart }), { onError: "crash" });
    sim.runSync({ until: 50 });
    expect(sim.process("a").running).toBe(false);
    throw new Error("wrong");
  });
  expect(faults).toEqual([]);
});

it("lists a network that is unreliable throughout, but not one that only takes time", async () => {
  const fail = () => Promise.reject(new Error("wrong"));
  expect(await listFaultsOf(fail, { network: { delay: 3, duplicate: 0.5 } })).toEqual([
    "0 ms to the end: network all → all, duplicate 50 %, delay 3 ms",
  ]);
  expect(await listFaultsOf(fail, { network: { delay: 3 } })).toEqual([]);
});

it("leaves out the added faults that the failure does not need", async () => {
  const faults = await listFaultsOf((_, sim, mayAddFault) => {
    const compactions: number[] = [];
    for (const time of [10, 20, 30, 40]) {
      sim.at(time, () => {
        if (mayAddFault("the history is compacted")) compactions.push(time);
      });
    }
    sim.runSync({ until: 100 });
    if (compactions.includes(30)) throw new Error("wrong");
  });
  expect(faults).toEqual(["30 ms: the history is compacted"]);
});
