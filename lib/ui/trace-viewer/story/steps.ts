import type { Json, TraceEvent } from "@/lib/sim";
import { field, textField } from "../model/fields";
import type { TraceModel } from "../model/trace-model";

/** The events that one line of a story can tell together. */
export interface Step {
  /** Index of the event at which it is told. */
  readonly index: number;
  /** The indices of all its events. */
  readonly events: number[];
  /** The sendings of one message to one or more processes, if the step is told as those. */
  readonly sends?: number[];
  /** The sending of the response to that message. */
  response?: number;
}

/** These HTTP frames only keep a connection, or close it. */
const connectionFrames: ReadonlySet<string> = new Set(["ping", "pong", "cancel", "end"]);

/** An event of these kinds is a step of its own. */
const singleKinds: ReadonlySet<string> = new Set(["timer", "log", "note", "violation", "error"]);

/** A message that takes at most this long, in ms, is told as if it arrived at once. */
const promptDelivery = 5;
/** A request and its response read best together, so each of them may take longer. */
const promptInExchange = 50;

/**
 * Groups a run's events into steps, up to the event at `last`. A message is one step with its
 * delivery and its response. Faults are not steps.
 */
export function listSteps(model: TraceModel, last: number): Step[] {
  const { events } = model.trace;
  const arrivals = findArrivals(model);
  const steps: Step[] = [];
  const stepOfSend = new Map<number, Step>();
  /** The requests that have no response yet, by their two processes and their id. */
  const openRequests = new Map<string, number>();

  function addSend(index: number): void {
    const arrival = arrivals.get(index) ?? Infinity;
    const request = stepOfSend.get(findRequest(model, index, openRequests));
    const previous = steps.at(-1);
    // A lost message is told once, where it is lost.
    if (events[arrival]?.kind === "drop" && arrival <= last) return;

    let step: Step;
    const isPrompt = arrival <= last && !isSlow(model, index, arrival);
    if (isPrompt && request?.sends?.length === 1 && request.response === undefined) {
      step = request;
      step.response = index;
    } else if (previous?.sends && isSameBroadcast(events[previous.index]!, events[index]!)) {
      step = previous;
      previous.sends.push(index);
    } else {
      step = { index, events: [], sends: [index] };
      steps.push(step);
    }
    step.events.push(index);
    stepOfSend.set(index, step);
  }

  function addArrival(index: number): void {
    const send = model.arrows.from[model.arrowAt[index]!] ?? -1;
    if (send < 0 || isConnectionFrame(events[send]!)) return;

    const step = stepOfSend.get(send);
    const isFirstDelivery = events[index]!.kind === "deliver" && arrivals.get(send) === index;
    if (!step || !isFirstDelivery) {
      steps.push({ index, events: [index] });
    } else if (!isSlow(model, send, index)) {
      step.events.push(index);
    } else {
      // A slow message is told when it arrives, which is directly before its consequences.
      if (step.sends?.length === 1) steps.splice(steps.lastIndexOf(step), 1);
      stepOfSend.delete(send);
      steps.push({ index, events: [send, index] });
    }
  }

  /** A state is recorded after its process has acted, but it explains what the process sent. */
  function addState(index: number): void {
    const { process, cause } = events[index]!;
    const isOwnSend = (step: Step): boolean =>
      step.sends !== undefined &&
      events[step.index]!.process === process &&
      events[step.index]!.cause === cause;
    let place = steps.length;
    while (cause >= 0 && place > 0 && isOwnSend(steps[place - 1]!)) place--;
    steps.splice(place, 0, { index, events: [index] });
  }

  for (let index = 0; index <= last; index++) {
    const event = events[index]!;
    if (event.kind === "send" && !isConnectionFrame(event)) addSend(index);
    else if (event.kind === "deliver" || event.kind === "drop") addArrival(index);
    else if (event.kind === "state") addState(index);
    else if (singleKinds.has(event.kind)) steps.push({ index, events: [index] });
  }
  return steps;
}

/** For each sending, the index of its delivery or loss. Copies that the network made don't count. */
function findArrivals({ arrows }: TraceModel): Map<number, number> {
  const arrivals = new Map<number, number>();
  for (let arrow = 0; arrow < arrows.size; arrow++) {
    const arrival = arrows.to[arrow]!;
    if (arrows.copy[arrow] === 0 && arrival >= 0) arrivals.set(arrows.from[arrow]!, arrival);
  }
  return arrivals;
}

function isSlow({ time, trace }: TraceModel, send: number, arrival: number): boolean {
  const isOfExchange = field(messageOf(trace.events[send]!), "id") !== undefined;
  return time[arrival]! - time[send]! > (isOfExchange ? promptInExchange : promptDelivery);
}

/**
 * Returns the index of the request that a message responds to, or -1. A message with an id that
 * responds to none is added to `openRequests`.
 */
function findRequest(model: TraceModel, send: number, openRequests: Map<string, number>): number {
  const { events } = model.trace;
  const { process, detail } = events[send]!;
  const message = messageOf(events[send]!);
  const to = textField(detail, "to");
  const id = textField(message, "id");

  if (id !== "") {
    const key = JSON.stringify([to, process, id]);
    const request = openRequests.get(key);
    if (!openRequests.delete(key)) openRequests.set(JSON.stringify([process, to, id]), send);
    return request ?? -1;
  }

  if (!textField(message, "type").endsWith("Response")) return -1;
  const request = model.arrows.from[model.arrowAt[model.cause[send]!] ?? -1] ?? -1;
  return events[request]?.process === to ? request : -1;
}

function isSameBroadcast(first: TraceEvent, next: TraceEvent): boolean {
  const isSameMoment = first.process === next.process && first.time === next.time;
  return (
    isSameMoment &&
    field(first.detail, "to") !== field(next.detail, "to") &&
    JSON.stringify(messageOf(first)) === JSON.stringify(messageOf(next))
  );
}

function isConnectionFrame(send: TraceEvent): boolean {
  return connectionFrames.has(textField(messageOf(send), "http"));
}

export function messageOf({ detail }: TraceEvent): Json {
  return field(detail, "message") ?? null;
}
