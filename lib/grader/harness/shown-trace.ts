import type { Simulation, Trace, TraceEvent } from "@/lib/sim";
import type { TestReport } from "../../contract/report";

/** The limit on the latest events in a failed test's trace. */
export const shownEvents = 4_000;
/** The limit on earlier events, which are kept because they still hold. */
const maxStandingEvents = 1_000;
/** The limits on process names in a report (read-events.ts). Student code can send to any name. */
const maxProcesses = 10_000;
const maxNameLength = 1_000;

/**
 * Returns a simulation's trace for a report, and the event to focus on: the one that failed, or
 * else the last one.
 * @param room the limit on the trace's size in the report, in characters
 */
export function reportTrace(
  sim: Simulation,
  room: number,
): Pick<TestReport, "trace" | "traceFocus"> {
  const trace = shorten(traceToEnd(sim), room);
  if (!trace) return {};

  const { failure } = sim;
  const focus = failure
    ? trace.events.findIndex(({ id }) => id === failure.event)
    : trace.events.length - 1;
  return focus < 0 ? { trace } : { trace, traceFocus: focus };
}

/**
 * The trace, completed with the states and the time at which the test ended. The simulation is left
 * as it is, so a verdict or a digest never depends on whether its trace was reported.
 */
function traceToEnd(sim: Simulation): Trace {
  const trace = sim.trace();
  const states = [...sim.unrecordedStates()].map(([process, detail], index): TraceEvent => ({
    id: sim.events + index,
    time: sim.now,
    process,
    kind: "state",
    cause: -1,
    detail,
  }));
  const events = [...trace.events, ...states];
  const hasWaited = sim.now > (events.at(-1)?.time ?? sim.now);
  return { ...trace, events, ...(hasWaited && { endTime: sim.now }) };
}

/**
 * Returns as much of the end of a trace as fits, or undefined if not even the process names do.
 * Student code controls the size of events, and a report that is too long is rejected.
 */
function shorten(trace: Trace, room: number): Trace | undefined {
  const { processes, events } = trace;
  if (processes.length > maxProcesses || processes.some((name) => name.length > maxNameLength))
    return undefined;
  const left = room - JSON.stringify({ ...trace, events: [] }).length;
  if (left < 0) return undefined;
  if (takeLast(events, shownEvents, left).length === events.length) return trace;

  // A tenth of the room is set aside for the earlier events that a picture needs.
  const latest = takeLast(events, shownEvents, left * 0.9);
  const earlier = listStandingEvents(events.slice(0, events.length - latest.length));
  const standing = takeLast(earlier, maxStandingEvents, left * 0.1);
  return { ...trace, events: [...standing, ...latest], truncated: true };
}

/** The last events that fit within a count and a number of characters. */
function takeLast(events: readonly TraceEvent[], count: number, room: number): TraceEvent[] {
  let left = room;
  let from = events.length;
  for (; from > 0 && events.length - from < count; from--) {
    left -= JSON.stringify(events[from - 1]).length + 1;
    if (left < 0) break;
  }
  return events.slice(from);
}

/** The events that still hold after the last one: each latest state, and unended crashes, pauses and faults. */
function listStandingEvents(events: readonly TraceEvent[]): TraceEvent[] {
  const standing = new Map<string, TraceEvent>();
  for (const event of events) {
    const { id, kind, process, cause } = event;
    if (kind === "state") standing.set(`state ${process}`, event);
    else if (kind === "crash" || kind === "pause") standing.set(`life ${process}`, event);
    else if (kind === "restart" || kind === "resume") standing.delete(`life ${process}`);
    else if (kind === "fault") standing.set(`fault ${id}`, event);
    else if (kind === "heal") standing.delete(`fault ${cause}`);
  }
  return [...standing.values()].sort((a, b) => a.id - b.id);
}
