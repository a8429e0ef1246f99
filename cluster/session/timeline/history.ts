/** What a run has been through. Looking back reads it, and needs no replay. */
import type { Recording } from "@/lib/contract/recording";
import type { Incident, Sample } from "../incident-data";
import type { Output } from "../session";
import type { Snapshot } from "@/cluster/live/snapshot";
import type { Grade } from "@/cluster/missions/attempt";

export interface Moment {
  /** In virtual ms. Several moments can have the same time. */
  readonly at: number;
  /** How many inputs the run had received. */
  readonly inputs: number;
  /** The last of those inputs, if it is a save. The recording may since have merged it with a later one. */
  readonly lastSave?: Recording["inputs"][number];
  /** How many characters the terminal had printed. */
  readonly printed: number;
  readonly isBusy: boolean;
  /** The prompt of a program in a container that was reading the keyboard. */
  readonly prompt: string | undefined;
  /** It includes a mission's hidden faults. */
  readonly snapshot: Snapshot;
  readonly grade: Grade | undefined;
  readonly incident: Incident | undefined;
  /** The pods that are ready, and those that are not. */
  readonly pods: Sample;
  /** The totals since the mission began. Undefined in a run without traffic. */
  readonly traffic: (Sample & { readonly measure: "requests" | "checks" }) | undefined;
}

/** What has happened since the last report. */
export interface TimelineUpdate {
  readonly moments: readonly Moment[];
  readonly output: readonly Output[];
  /** Only after an input. */
  readonly recording?: Recording;
}

export interface TimelineHistory {
  /** Oldest first. */
  readonly moments: readonly Moment[];
  readonly output: readonly Output[];
  /** How many characters of the oldest output have been dropped. */
  readonly dropped: number;
  /** It has all inputs, but its `end` is out of date. */
  readonly recording: Recording | undefined;
}

export const noPast: TimelineHistory = {
  moments: [],
  output: [],
  dropped: 0,
  recording: undefined,
};

export const pastLimits = { moments: 1_500, characters: 1_000_000 };

export function extendHistory(past: TimelineHistory, update: TimelineUpdate): TimelineHistory {
  if (update.moments.length + update.output.length === 0 && !update.recording) return past;
  const recording = update.recording ?? past.recording;
  const added = update.moments.map((moment): Moment => {
    const last = recording?.inputs[moment.inputs - 1];
    return last?.type === "save" ? { ...moment, lastSave: last } : moment;
  });
  const moments = added.length > 0 ? [...past.moments, ...added] : past.moments;
  return {
    moments: moments.length > pastLimits.moments ? thinOut(moments) : moments,
    recording,
    ...withOutput(past, update.output),
  };
}

/** Drops the quarter of the moments that are closest to their neighbors. A moment just before an input is the last to be dropped. */
function thinOut(moments: readonly Moment[]): readonly Moment[] {
  const gaps = moments.flatMap((moment, i) => {
    const before = moments[i - 1];
    const after = moments[i + 1];
    if (i % 2 === 0 || !before || !after) return [];
    return { moment, gap: after.inputs > moment.inputs ? Number.MAX_VALUE : after.at - before.at };
  });
  const closest = gaps.sort((a, b) => a.gap - b.gap).slice(0, moments.length / 4);
  const dropped = new Set(closest.map(({ moment }) => moment));
  return moments.filter((moment) => !dropped.has(moment));
}

function withOutput(
  past: TimelineHistory,
  added: readonly Output[],
): Pick<TimelineHistory, "output" | "dropped"> {
  if (added.length === 0) return { output: past.output, dropped: past.dropped };
  const output = [...past.output];
  for (const one of added) {
    const last = output.at(-1);
    if (one.kind === "text" && last?.kind === "text")
      output[output.length - 1] = { ...last, text: last.text + one.text };
    else output.push(one);
  }
  const length = output.reduce((sum, { text }) => sum + text.length, 0);
  const excess = Math.max(0, length - pastLimits.characters);
  return { output: sliceOutput(output, excess, length), dropped: past.dropped + excess };
}

/** The part of the output between two character positions. */
function sliceOutput(output: readonly Output[], from: number, to: number): Output[] {
  let start = 0;
  return output.flatMap((one) => {
    const text = one.text.slice(Math.max(0, from - start), Math.max(0, to - start));
    start += one.text.length;
    return text ? { ...one, text } : [];
  });
}

/** The terminal's output up to a moment. @param most only so many of its last characters */
export function outputAt(
  past: TimelineHistory,
  { printed }: Pick<Moment, "printed">,
  most = Infinity,
): Output[] {
  return sliceOutput(past.output, printed - past.dropped - most, printed - past.dropped);
}

/** The latest moment that is not after a time, or else the first one. */
export function momentAt(
  { moments }: TimelineHistory,
  at: number,
  inputs = Infinity,
): Moment | undefined {
  return moments.findLast((one) => one.at <= at && one.inputs <= inputs) ?? moments[0];
}

/** The recording of the run up to a moment. By default, it has the last moment and the edits of files since then. */
export function recordingUntil(
  { recording, moments }: TimelineHistory,
  moment?: Moment,
): Recording | undefined {
  const last = moment ?? moments.at(-1);
  if (!recording || !last) return undefined;
  const inputs = recording.inputs
    .filter(({ type }, i) => i < last.inputs || (!moment && type === "save"))
    .map((input, i) => (i === last.inputs - 1 && moment?.lastSave) || input)
    .map((input) => ({ ...input, at: Math.min(input.at, last.at) }));
  return { ...recording, inputs, end: last.at };
}
