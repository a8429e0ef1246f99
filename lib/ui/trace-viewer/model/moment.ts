import type { Json, TraceEvent, TraceKind } from "@/lib/sim";
import type { Flight, Moment } from "../lens";
import { arrowsBetween, End } from "./arrows";
import { field } from "./fields";
import { covers } from "./downtime";
import { lastAtMost } from "./search";
import type { TraceModel } from "./trace-model";

/** The events after which other code runs. */
const stepKinds = new Set<TraceKind>(["deliver", "timer", "start", "restart"]);

/**
 * The state of the run just after an event (-1: before the first), or at a later time before the
 * next one. It costs a few binary searches per process, however long the trace is.
 */
export function momentAt(
  model: TraceModel,
  index: number,
  time = index < 0 ? model.start : model.time[index]!,
): Moment {
  const states = new Map<string, Json>();
  const down = new Set<string>();
  const paused = new Set<string>();
  const sampled = findSamplesEnd(model, index);
  model.lanes.forEach((name, lane) => {
    const state = stateAt(model, lane, sampled);
    if (state !== undefined) states.set(name, state);
    if (covers(model.downtimes[lane]!.down, index)) down.add(name);
    if (covers(model.downtimes[lane]!.paused, index)) paused.add(name);
  });
  const flights: Flight[] = [];
  if (index >= 0) {
    arrowsBetween(model.arrows, index, index, (arrow) => {
      const flight = flightOf(model, arrow, index);
      if (flight !== undefined) flights.push(flight);
    });
  }
  const faults = model.faults
    .filter((span) => span.from <= index && index < span.to)
    .map((span) => span.fault);
  return { time, event: model.trace.events[index], states, down, paused, flights, faults };
}

/** The moment that a picture of a test's run shows. At the last event, that is the end of the test. */
export function picturedMoment(model: TraceModel, index: number, time?: number): Moment {
  const endTime = index === model.size - 1 ? model.trace.endTime : undefined;
  return momentAt(model, index, endTime ?? time);
}

/**
 * Index of the last event whose state belongs to the moment of an event. States are sampled when a
 * handler has ended, so those of an exception or a violation come after it.
 */
function findSamplesEnd({ trace: { events } }: TraceModel, index: number): number {
  const event = events[index];
  if (event?.kind !== "error" && event?.kind !== "violation") return index;

  const beginsStep = ({ time, kind }: TraceEvent) => time > event.time || stepKinds.has(kind);
  let end = index;
  while (end + 1 < events.length && !beginsStep(events[end + 1]!)) end++;
  return end;
}

/** A process's latest state after an event. */
function stateAt(model: TraceModel, lane: number, index: number): Json | undefined {
  const states = model.states[lane]!;
  const at = lastAtMost(states, index);
  return at < 0 ? undefined : model.trace.events[states[at]!]!.detail;
}

function flightOf(model: TraceModel, arrow: number, index: number): Flight | undefined {
  const { from, to, fromLane, toLane, end } = model.arrows;
  const send = from[arrow]!;
  const arrival = to[arrow]!;
  // A message is not in flight if its sending is missing or still to come, if it ends at this event
  // or was lost at once, or if its receiver has no lane.
  if (
    send < 0 ||
    send > index ||
    arrival === index ||
    end[arrow] === End.lostAtOnce ||
    toLane[arrow]! < 0
  )
    return undefined;
  const event = model.trace.events[send]!;
  return {
    send: event.id,
    from: model.lanes[fromLane[arrow]!] ?? event.process,
    to: model.lanes[toLane[arrow]!] ?? "",
    message: field(event.detail, "message") ?? null,
    sentAt: model.time[send]!,
    arrivesAt: arrival < 0 ? Infinity : model.time[arrival]!,
    lost: end[arrow] === End.lostOnArrival,
  };
}

/** Index of the last event that has happened by a time; -1 if none has. */
export function indexAt(model: TraceModel, time: number): number {
  return lastAtMost(model.time, time);
}
