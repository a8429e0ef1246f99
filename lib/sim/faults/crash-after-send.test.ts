import { expect, it } from "vitest";
import { generateFaults, Simulation, type Capabilities, type Fault } from "../index";

/** The store handles a message at 11 ms and at 61 ms. The fault lasts from 5 ms to 50 ms. */
function setUp(afterSends: number, handle: (cap: Capabilities) => void) {
  const sim = new Simulation({ seed: 1 });
  const store = sim.spawn("store", (cap) => ({ onMessage: () => handle(cap) }));
  const client = sim.client("client");
  for (const time of [10, 60]) sim.clock.setTimer(time, () => client.send("store", "put"));
  sim.inject([{ kind: "crash", process: "store", at: 5, for: 45, afterSends }]);
  return { sim, store, client };
}

function countToThree({ disk, net }: Capabilities): void {
  for (const count of [1, 2, 3]) {
    disk.write("count", count);
    disk.sync();
    net.send("client", disk.read("count")!);
  }
}

it("delivers the last message, and loses every later message and sync of that handler", () => {
  const { sim, store, client } = setUp(2, countToThree);

  sim.runSync({ until: 49 });
  expect(client.take().map(({ message }) => message)).toEqual([1, 2]);
  expect(store.durable()).toEqual({ count: 2 });
  expect(store.running).toBe(false);

  sim.runSync({ until: 50 });
  expect(store.running).toBe(true);

  sim.runSync();
  expect(client.take()).toHaveLength(3);
  expect(store.durable()).toEqual({ count: 3 });
});

it("does not happen after its end", () => {
  const { sim, client } = setUp(4, countToThree);
  sim.runSync();
  expect(client.take()).toHaveLength(6);
});

it("shows no invariant the process between the message and the crash", () => {
  const { sim, store } = setUp(1, countToThree);
  sim.invariant("whole", () => (store.running && store.durable().count === 1 ? "no" : undefined));
  expect(() => sim.runSync({ until: 49 })).not.toThrow();
  expect(store.durable()).toEqual({ count: 1 });
});

it.each([0, 1.5, NaN])("refuses to wait for %d messages", (count) => {
  expect(() => setUp(count, countToThree)).toThrow("`afterSends` must be a whole number");
});

it("is generated only for a plan that names it, and also after later messages", () => {
  const plan = { seed: 1, processes: ["store"], horizon: 500, count: 200 };
  const listCounts = (faults: Fault[]) =>
    faults.flatMap((fault) => ("afterSends" in fault ? fault.afterSends : []));

  expect(listCounts(generateFaults(plan))).toEqual([]);
  expect(listCounts(generateFaults({ ...plan, kinds: ["crash-after-send"] }))).toEqual(
    expect.arrayContaining([1, 2, 3, 4, 5]),
  );
});
