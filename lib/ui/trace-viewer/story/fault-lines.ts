import { listFaults, type ReportedSchedule } from "@/lib/contract/fault-list";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { processesOf } from "../model/fields";
import { ms } from "../words/format";
import { nameProcess } from "../words/name-fields";
import { tellFault } from "../words/tell-fault";
import { lineOf, type Telling } from "./event-line";
import type { Line } from "./line";

/** A fault as one line, which also tells its end. */
export interface FaultLine extends Line {
  /** The processes that it hit. Empty if it may have hit any. */
  readonly hit: readonly string[];
  /** When it ended, in ms. Infinity if it did not. */
  readonly end: number;
  /** It changes the network or a clock, which has no effect until time passes. */
  readonly actsLater?: boolean;
}

/**
 * Returns the faults of a run that have no line yet, in order.
 * @param told indices of the events that have lines of their own
 */
export function listFaultLines(
  telling: Telling,
  schedule: ReportedSchedule | undefined,
  told: ReadonlySet<number>,
): FaultLine[] {
  const lines = [
    ...listDowntimes(telling, told),
    ...listOtherFaults(telling),
    ...listDescribedFaults(telling, schedule),
  ];
  return lines.filter(({ index }) => !told.has(index ?? -1)).sort((a, b) => a.time - b.time);
}

/** Crashes and pauses are read from their processes, because a test can also cause them directly. */
function listDowntimes(telling: Telling, told: ReadonlySet<number>): FaultLine[] {
  const { model, locale, lens } = telling;
  const words = storyMessages[locale];
  const lines: FaultLine[] = [];

  for (const [lane, { down, paused }] of model.downtimes.entries()) {
    const process = model.lanes[lane]!;
    for (const range of [...down, ...paused].filter(({ from }) => from >= 0)) {
      const line = lineOf(telling, range.from);
      const end = model.time[range.to] ?? Infinity;
      const pause = eventMessages[locale].faults.pause(nameProcess(process, locale, lens));
      let { text } = line;
      if (end < Infinity && !told.has(range.to)) {
        const time = ms(Math.round(end), locale);
        const crash = words.restarts(text, end > line.time ? time : undefined);
        text = down.includes(range) ? crash : words.lasts(pause, time);
      }
      lines.push({ ...line, text, hit: [process], end });
    }
  }
  return lines;
}

function listOtherFaults({ model, locale }: Telling): FaultLine[] {
  const words = storyMessages[locale];
  const spans = model.faults.filter(({ fault }) => !["crash", "pause"].includes(fault.kind));
  return spans.map(({ fault, from, to }): FaultLine => {
    const what = tellFault(fault, locale);
    const end = model.time[to] ?? Infinity;
    const text =
      end < Infinity ? words.lasts(what, ms(Math.round(end), locale)) : words.begins(what);
    const process = fault.kind === "clock" ? fault.process : "";
    const time = model.time[from]!;
    return {
      index: from,
      time,
      process,
      text,
      tone: "fault",
      hit: processesOf(fault),
      end,
      actsLater: true,
    };
  });
}

/** Only the schedule has the faults that the test describes itself, such as a compaction. */
function listDescribedFaults(
  { locale }: Telling,
  schedule: ReportedSchedule | undefined,
): FaultLine[] {
  const faults = schedule ? listFaults(schedule) : [];
  return faults
    .filter((fault) => fault.kind === "described")
    .map(({ at, text }) => ({
      index: undefined,
      time: at,
      process: "",
      text: storyMessages[locale].test(text[locale]),
      tone: "fault",
      hit: [],
      end: at,
    }));
}
