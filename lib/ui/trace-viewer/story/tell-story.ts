import type { NamedEvent } from "@/lib/contract/story";
import { causesOf, effectsOf } from "../model/causes";
import { closeUpChinese } from "../words/format";
import { isKeepAlive, lineOf, type Telling } from "./event-line";
import { type FaultLine, listFaultLines } from "./fault-lines";
import { type FailedRun, hasStory } from "./failed-run";
import type { Line } from "./line";

/** A story has at most this many causes, and this many faults. The nearest ones are kept. */
const maxCauses = 3;
const maxFaults = 8;

/** Tells the events that led to a failure, with the faults among them. Empty if we don't know them. */
export function tellStory(telling: Telling, run: FailedRun): Line[] {
  if (!hasStory(run)) return [];

  const events = run.story?.length
    ? run.story.flatMap((event) => lineOfNamed(telling, event) ?? [])
    : listCauses(telling, run.traceFocus!).map((index) => lineOf(telling, index));
  if (events.length === 0) return [];

  const last: Line = { ...events.at(-1)!, tone: "wrong" };
  const lines = events.with(-1, last);
  const told = new Set(lines.flatMap(({ index }) => index ?? []));
  const faults = listFaultLines(telling, run.schedule, told).filter(
    (fault) => isBefore(fault, last) && (!run.story?.length || touches(fault, lines)),
  );

  return insertFaults(lines, faults.slice(-maxFaults)).map((line) => ({
    ...line,
    text: closeUpChinese(line.text, telling.locale),
  }));
}

/** Returns undefined if the event has no text, and is older than the report's trace. */
function lineOfNamed(telling: Telling, { id, time, process, text }: NamedEvent): Line | undefined {
  const { model, locale } = telling;
  const index = model.trace.events.findIndex((event) => event.id === id);
  if (index < 0)
    return text && { index: undefined, time, process, text: text[locale], tone: "plain" };

  const line = lineOf(telling, index);
  return { ...line, process, text: text?.[locale] ?? line.text };
}

/** Returns the indices of an event's causes, of the states that its direct cause led to, and its own. */
function listCauses({ model }: Telling, last: number): number[] {
  const { events } = model.trace;
  const chain = causesOf(model, last);
  // Whatever set a timer is an earlier piece of work, which may be long ago.
  const timer = chain.findIndex((index) => events[index]!.kind === "timer");
  const causes = chain.slice(0, timer < 0 ? undefined : timer + 1).filter((index) => {
    const event = events[index]!;
    // The line of a delivery also names the sender, and faults get their lines later.
    return !["send", "duplicate", "fault"].includes(event.kind) && !isKeepAlive(event);
  });

  const states = effectsOf(model, model.cause[last]!).filter(
    (index) => index < last && events[index]!.kind === "state",
  );
  return [...causes.slice(0, maxCauses).reverse(), ...states.slice(-1), last];
}

/** A check knows where its story begins, and which processes it is about. */
function touches({ hit, end }: FaultLine, lines: readonly Line[]): boolean {
  const isOver = lines.every(({ time }) => end < time);
  return !isOver && (hit.length === 0 || lines.some(({ process }) => hit.includes(process)));
}

/** Puts each fault directly before the first line that comes after it. */
function insertFaults(lines: readonly Line[], faults: readonly FaultLine[]): Line[] {
  return lines.flatMap((line) => {
    const preceding = faults.filter(
      (fault) => lines.find((each) => isBefore(fault, each)) === line,
    );
    return [...preceding, line];
  });
}

function isBefore(fault: FaultLine, line: Line): boolean {
  if (fault.time !== line.time) return fault.time < line.time;
  // A test may cut off a leader because it has won. Such a fault has had no effect yet.
  if (fault.actsLater && !line.message) return false;
  if (line.index === undefined) return line.tone === "wrong";
  return (fault.index ?? -1) < line.index;
}
