import { expect, it } from "vitest";
import { newAlreadyExists, newForbidden, newNotFound, type Event } from "@reconcile/api";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import type { ClusterClient } from "./cluster-client";
import { newEventRecorder } from "./event-recorder";
import { newEventClock } from "./event-time";

const resource = { group: "", resource: "events" };
const pod = { metadata: { name: "web", namespace: "default", uid: "1" } };

function setUp() {
  const sim = new Simulation({ seed: 1, drain });
  const stored = new Map<string, Event>();
  /** The next requests to create an Event fail with these, after it is stored if `isStored`. */
  const failures: { error: Error; isStored?: boolean }[] = [];
  const events = {
    async create(event: Event) {
      const name = event.metadata.name!;
      if (stored.has(name)) throw newAlreadyExists(resource, name);
      const failure = failures.shift();
      if (!failure || failure.isStored) stored.set(name, event);
      if (failure) throw failure.error;
    },
    async patch(name: string, _type: string, patch: object) {
      if (!stored.has(name)) throw newNotFound(resource, name);
      stored.set(name, { ...stored.get(name)!, ...patch });
    },
  };
  const client = { events: () => events } as unknown as ClusterClient;
  const eventClock = newEventClock();
  const record = newEventRecorder(client, sim.clock, "kubelet", eventClock);
  return {
    stored,
    failures,
    record: () => record(pod, "Normal", "Pulled", ""),
    recordAsScheduler: newEventRecorder(client, sim.clock, "scheduler", eventClock),
    wait: (ms: number) => sim.drive(() => sim.clock.sleep(ms)),
    counts: () => [...stored.values()].map(({ count }) => count),
  };
}

it("gives two components' events of one instant different names, in their order", async () => {
  const { stored, record, recordAsScheduler, wait } = setUp();
  recordAsScheduler(pod, "Normal", "Scheduled", "");
  record();
  await wait(1);
  expect([...stored.keys()]).toEqual(["web.18867251edfa0000", "web.18867251edfa03e8"]);
});

it("writes the count of repeats that came too soon, and recreates a deleted Event", async () => {
  const { stored, record, wait, counts } = setUp();
  for (let i = 0; i < 3; i++) record();
  await wait(4_000);
  expect(counts()).toEqual([1]);
  await wait(2_000);
  expect(counts()).toEqual([3]);
  stored.clear();
  record();
  await wait(6_000);
  expect(counts()).toEqual([4]);
});

it.each([
  ["tries again after a lost request", { error: new Error("timeout") }, [1]],
  ["stores one Event after a lost response", { error: new Error("timeout"), isStored: true }, [1]],
  ["gives up after a refusal", { error: newForbidden(resource, "web", "no") }, []],
])("%s", async (_, failure, expected) => {
  const { failures, record, wait, counts } = setUp();
  failures.push(failure);
  record();
  await wait(30_000);
  expect(counts()).toEqual(expected);
});
