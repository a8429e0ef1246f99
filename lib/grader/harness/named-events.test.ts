import { expect, it } from "vitest";
import { type Narrator, Simulation } from "@/lib/sim";
import { readEvents } from "../read-events";
import { AssertionFailed } from "./failures";
import { listNamedEvents } from "./named-events";

function narrated(narrator: Narrator, limit = 100): Simulation {
  const sim = new Simulation({ seed: 1, trace: { limit } });
  sim.spawn("a", () => ({}));
  for (let i = 1; i <= 20; i++) sim.note(`step ${i}`);
  sim.narrate(narrator);
  return sim;
}

it("keeps the first and the last events of a long story, and skips its gaps", () => {
  const named = listNamedEvents(narrated((events) => [undefined, ...events]));
  expect(named.map(({ id }) => id)).toEqual([0, 12, 13, 14, 15, 16, 17, 18, 19, 20]);
});

it("fits the host's schema, whatever the narrator returns", () => {
  const story = listNamedEvents(
    narrated((events) => [
      { ...events[0]!, process: "p".repeat(5_000), text: "x".repeat(5_000) },
      { time: NaN, process: "a", text: "at no time" },
      { id: 0.5, time: 0, process: "a" },
      { time: 0, process: "a" },
    ]),
  );
  expect(story).toHaveLength(1);

  const test = { id: "t", group: "g", hidden: false, virtualMs: 0, logs: [] };
  const report = { ...test, status: "failed", failure: { code: "assertion" }, story };
  expect(readEvents(JSON.stringify([{ type: "finished", report }]))).toBeDefined();
});

it("names no events if the narrator throws", () => {
  const sim = narrated(() => {
    throw new TypeError("a message of an unexpected shape");
  });
  expect(listNamedEvents(sim)).toEqual([]);
});

it("names no events if the trace lacks the end of the run", () => {
  expect(listNamedEvents(narrated((events) => events, 5))).toEqual([]);
});

it("leaves an exception to be told by its causes", () => {
  const sim = narrated((events) => events);
  sim.reportUnhandled(new Error("a slip"));
  expect(listNamedEvents(sim)).toEqual([]);
});

it("names the events of a check that fails while the simulation runs", () => {
  const sim = narrated((events) => events.slice(0, 2));
  sim.reportUnhandled(new AssertionFailed({ code: "assertion" }));
  expect(listNamedEvents(sim)).toHaveLength(2);
});

it("leaves the trace as it is", () => {
  const sim = narrated((events) => events);
  const digest = sim.traceHash();
  listNamedEvents(sim);
  expect(sim.traceHash()).toBe(digest);
});
