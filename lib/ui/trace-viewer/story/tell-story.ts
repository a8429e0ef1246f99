import type { ReportedSchedule } from "@/lib/contract/fault-list";
import { maxStoryLines, type NamedEvent } from "@/lib/contract/story";
import { closeUpChinese } from "../words/format";
import { chooseLines, type Ending } from "./choose-lines";
import { lineOf, type Telling } from "./event-line";
import { type FaultLine, listFaultLines } from "./fault-lines";
import type { Line } from "./line";

/** This many rows of text fit a laptop's screen, with the failure's message and the lanes. */
const fittingRows = 10;
/** Compared values take the room of so many rows. */
const rowsOfValues = 2;
/** A lab's own picture is taller than the lanes, and tells a part of the story itself. */
const rowsOfPicture = 4;
const maxFaults = 3;

export interface FailedRun extends Ending {
  readonly story: readonly NamedEvent[] | undefined;
  readonly schedule: ReportedSchedule | undefined;
}

/** Tells a failed run in a few lines: the events that it is about, and the faults that hit them. */
export function tellStory(telling: Telling, run: FailedRun): Line[] {
  const named = (run.story ?? []).flatMap((event) => lineOfNamed(telling, event) ?? []);
  const lines = named.length > 0 ? tellNamed(telling, run, named) : tellChosen(telling, run);
  return lines.map((line) => ({ ...line, text: closeUpChinese(line.text, telling.locale) }));
}

/** The check knows when its story begins, so faults that were over by then are left out. */
function tellNamed(telling: Telling, { schedule }: FailedRun, named: readonly Line[]): Line[] {
  const last = named.at(-1)!;
  const told = new Set(named.flatMap(({ index }) => index ?? []));
  const start = Math.min(...named.map(({ time }) => time));
  const processes = named.map(({ process }) => process);
  const faults = listFaultLines(telling, schedule, told).filter(
    (fault) =>
      !told.has(fault.index ?? -1) &&
      fault.end >= start &&
      isBefore(fault, last) &&
      hitsAny(fault, processes),
  );

  // A long story gets fewer faults, so that it still fits.
  const fitting = Math.max(1, fittingRows - rowsOfValues - named.length);
  const room = Math.min(maxFaults, fitting, maxStoryLines - named.length);
  const shown = chooseFaults(faults, last.process, room);
  return insertFaults(named.with(-1, { ...last, tone: "wrong" }), shown);
}

function tellChosen(telling: Telling, run: FailedRun): Line[] {
  const { model } = telling;
  const { focus } = run;
  let faults = listFaultLines(telling, run.schedule, new Set());
  // Any fault may have caused a wrong result. A failing event has causes in certain processes.
  if (focus !== undefined) {
    const causes = chooseLines(telling, run, fittingRows);
    const processes = causes.flatMap(({ process, message }) => [process, message?.from ?? process]);
    const failing = lineOf(telling, focus);
    faults = faults.filter((fault) => isBefore(fault, failing) && hitsAny(fault, processes));
  }

  const nearestCause = focus === undefined ? undefined : model.trace.events[model.cause[focus]!];
  const shown = chooseFaults(faults, nearestCause?.process, maxFaults);
  const hasPicture = telling.lens?.inlinePicture === true && shown.length === 0;
  let rows = fittingRows - shown.length;
  if (hasPicture) rows -= rowsOfPicture;
  if (run.failure?.actual !== undefined) rows -= rowsOfValues;
  return insertFaults(chooseLines(telling, run, rows), shown);
}

/** Prefers the faults that stopped something, then those of the failing process, then the latest. */
function chooseFaults(
  faults: readonly FaultLine[],
  failing: string | undefined,
  count: number,
): FaultLine[] {
  const severe = faults.filter(({ isMild }) => !isMild);
  const hitsFailing = ({ hit }: FaultLine): boolean =>
    failing !== undefined && hit.includes(failing);
  const preferred = [
    ...severe.filter(({ isEndTold }) => isEndTold).reverse(),
    ...severe.filter(hitsFailing).reverse(),
    ...severe.filter((fault) => !hitsFailing(fault)).reverse(),
    ...faults.filter(({ isMild }) => isMild).slice(-1),
  ];
  const chosen = new Set([...new Set(preferred)].slice(0, count));
  return faults.filter((fault) => chosen.has(fault));
}

/** Returns undefined if the event has no text, and is older than the report's trace. */
function lineOfNamed(telling: Telling, { id, time, process, text }: NamedEvent): Line | undefined {
  const { model, locale } = telling;
  const index = model.trace.events.findIndex((event) => event.id === id);
  if (index < 0)
    return text && { index: undefined, time, process, text: text[locale], tone: "plain" };

  const line = lineOf(telling, index);
  const isFault = ["crash", "pause", "fault"].includes(model.trace.events[index]!.kind);
  return {
    ...line,
    process,
    text: text?.[locale] ?? line.text,
    tone: isFault ? "fault" : line.tone,
  };
}

function hitsAny({ hit }: FaultLine, processes: readonly string[]): boolean {
  return hit.length === 0 || hit.some((process) => processes.includes(process));
}

/** Puts each fault directly before the first line that comes after it. */
function insertFaults(lines: readonly Line[], faults: readonly Line[]): Line[] {
  const merged = [...lines];
  for (const fault of faults) {
    const place = merged.findIndex((line) => isBefore(fault, line));
    merged.splice(place < 0 ? merged.length : place, 0, fault);
  }
  return merged;
}

function isBefore(fault: Line, line: Line): boolean {
  if (fault.index !== undefined && line.index !== undefined) return fault.index < line.index;
  return fault.time < line.time || (fault.time === line.time && line.tone !== "fault");
}
