import { describe, expect, it } from "vitest";
import type { Json } from "@/lib/sim";
import { figureActions, runQueues } from "./figure";
import { serverOf, type ShownServer } from "./view/server-state";

const settled = () => new Promise<void>((resolve) => void setImmediate(resolve));

/** What the picture shows in the course of a story, with the times. */
async function shown(story: keyof typeof figureActions) {
  const trace = await runQueues(figureActions[story], 3_000, settled);
  return trace.events.flatMap(({ kind, process, time, detail }) => {
    if (kind !== "state" || process !== "apiserver") return [];
    const server = serverOf(new Map([["apiserver", detail as Json]]));
    return server === undefined ? [] : [{ time, server }];
  });
}

const seats = ({ levels }: ShownServer) => levels[0]!.executing.map(({ flow }) => flow);
const served = ({ flows }: ShownServer, flow: string) =>
  flows.find((each) => each.flow === flow)?.served ?? 0;

/** When the last mouse had its answer, and how many requests of the elephant were over by then. */
async function lastMouse(story: keyof typeof figureActions) {
  const end = (await shown(story)).find(({ server }) =>
    ["mouse-1", "mouse-2", "mouse-3"].every((mouse) => served(server, mouse) === 1),
  )!;
  return { time: end.time, elephant: served(end.server, "elephant") };
}

describe("the elephant and the mice, as the lesson's figure shows them", () => {
  it("gives three of the next four seats to the mice", async () => {
    expect(await lastMouse("fair")).toEqual({ time: 94, elephant: 5 });
  });

  it("lets the mice wait for the whole elephant in a single queue", async () => {
    expect(await lastMouse("one-queue")).toEqual({ time: 254, elephant: 20 });
  });

  it("rejects most of what is too much, and none of the mice", async () => {
    const { flows } = (await shown("full")).at(-1)!.server;
    expect(Object.fromEntries(flows.map(({ flow, rejected }) => [flow, rejected]))).toEqual({
      elephant: 16,
      "mouse-1": 0,
      "mouse-2": 0,
      "mouse-3": 0,
    });
  });

  it("leaves a seat empty while a list waits for both", async () => {
    const states = await shown("lists");
    const at = (time: number) => states.findLast((state) => state.time <= time)!.server;
    expect(seats(at(80))).toHaveLength(1);
    expect(at(80).levels[0]!.queues.some(({ length }) => length > 0)).toBe(true);
  });

  it("never shows more than two seats taken", async () => {
    for (const story of Object.keys(figureActions) as (keyof typeof figureActions)[]) {
      for (const { server } of await shown(story)) {
        expect(
          server.levels[0]!.executing.reduce((sum, request) => sum + request.seats, 0),
        ).toBeLessThanOrEqual(2);
      }
    }
  });
});
