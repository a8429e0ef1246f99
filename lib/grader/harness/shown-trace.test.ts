import { expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { picturedMoment } from "@/lib/ui/trace-viewer/model/moment";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import { reportTrace } from "./shown-trace";

/** The moment that the picture of a failure opens on. */
function pictured(sim: Simulation) {
  const { trace, traceFocus } = reportTrace(sim, 1_000_000);
  return picturedMoment(modelOf(trace!), traceFocus!);
}

function spawnCounter(sim: Simulation, name: string, onTimer = () => {}) {
  const counter = { count: 0, onTimer };
  const create = ({ timers }: { timers: { set(name: string, ms: number): void } }) => {
    timers.set("tick", 10);
    return counter;
  };
  sim.spawn(name, create, { observe: ({ count }) => count });
  return counter;
}

it("shows a state that has changed without an event, and leaves the simulation as it is", () => {
  const sim = new Simulation({ seed: 1 });
  spawnCounter(sim, "a").count = 3;
  const before = [sim.events, sim.traceHash()];

  expect(pictured(sim).states.get("a")).toBe(3);
  expect(pictured(sim).states.get("a")).toBe(3);
  expect([sim.events, sim.traceHash()]).toEqual(before);
});

it("shows the states that a handler left behind when it threw", () => {
  const sim = new Simulation({ seed: 1 });
  const other = spawnCounter(sim, "other");
  const own = spawnCounter(sim, "own", () => {
    own.count = 1;
    other.count = 2;
    throw new Error("broken");
  });
  expect(() => sim.runSync()).toThrow("broken");

  const { event, states } = pictured(sim);
  expect([event?.kind, states.get("own"), states.get("other")]).toEqual(["error", 1, 2]);
});

it("shows the time at which the test ended", () => {
  const sim = new Simulation({ seed: 1 });
  spawnCounter(sim, "a");
  sim.advanceSync(500);
  expect(pictured(sim).time).toBe(500);
});

it("shows no state of a component that can no longer be read", () => {
  const sim = new Simulation({ seed: 1 });
  Object.defineProperty(spawnCounter(sim, "a"), "count", { get: () => JSON.parse("{") });
  expect(pictured(sim).states.get("a")).toBeNull();
});

it("keeps the states, crashes and faults that still hold when the start of a run is cut off", () => {
  const sim = new Simulation({ seed: 1 });
  for (const name of ["quiet", "down", "back"]) spawnCounter(sim, name);
  sim.process("down").crash();
  sim.process("back").crash();
  sim.process("back").restart();
  sim.partition(["quiet"], ["down"])();
  sim.partition(["quiet"], ["back"]);
  for (let i = 0; i < 5_000; i++) sim.note("later");

  const { states, down, faults } = pictured(sim);
  expect(states.get("quiet")).toBe(0);
  expect([...down]).toEqual(["down"]);
  expect(faults).toMatchObject([{ kind: "partition", to: ["back"] }]);
});

it("shows the final state of a run that has filled its trace", () => {
  const sim = new Simulation({ seed: 1, trace: { limit: 2 } });
  const counter = spawnCounter(sim, "a", () => void counter.count++);
  sim.runSync();
  expect(pictured(sim).states.get("a")).toBe(1);
});
