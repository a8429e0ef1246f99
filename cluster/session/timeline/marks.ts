/** What a timeline draws: commands, faults and health. */
import { isChange } from "@/lib/contract/fix-review";
import type { Recording } from "@/lib/contract/recording";
import type { ActiveFault } from "@/cluster/live/faults";
import type { Sample } from "../incident-data";
import type { Moment, TimelineHistory } from "./history";

export interface CommandMark {
  readonly at: number;
  /** Its place among the recording's inputs. */
  readonly input: number;
  /** Undefined for a change of the code that the cluster runs. */
  readonly text: string | undefined;
  readonly isChange: boolean;
  /** Undefined if the command was typed while the cluster booted. */
  readonly before: Moment | undefined;
}

export function commandMarks({ recording, moments }: TimelineHistory): CommandMark[] {
  const lastMomentByInputCount = new Map(moments.map((moment) => [moment.inputs, moment]));
  return (recording?.inputs ?? []).flatMap((one, input): CommandMark[] => {
    const place = { at: one.at, input, before: lastMomentByInputCount.get(input) };
    if (one.type === "switch") return [{ ...place, text: undefined, isChange: true }];
    const text = one.type === "run" ? one.lines.join("\n") : one.type === "aside" ? one.line : "";
    return text.trim() ? [{ ...place, text, isChange: isChange(text) }] : [];
  });
}

export interface FaultSpan extends ActiveFault {
  readonly from: number;
  readonly to: number;
}

export function faultSpans({ moments }: TimelineHistory): FaultSpan[] {
  const spans: (ActiveFault & { from: number; to: number })[] = [];
  let open = new Map<string, (typeof spans)[number]>();
  for (const { at, snapshot } of moments) {
    for (const span of open.values()) span.to = at;
    const before = open;
    open = new Map();
    for (const fault of snapshot.faults) {
      const key = `${fault.kind} ${fault.target}`;
      const span = before.get(key) ?? { ...fault, from: at, to: at };
      if (!before.has(key)) spans.push(span);
      open.set(key, span);
    }
  }
  return spans;
}

/** A stretch of time in equal columns. In virtual ms. */
export interface Axis {
  readonly start: number;
  readonly length: number;
  readonly columns: number;
}

/** The shortest axis has room for a minute, in columns of two seconds. */
const smallest = { columns: 30, columnLength: 2_000 };

export function axisOf(pasts: readonly TimelineHistory[], mostColumns = 90): Axis {
  const times = pasts
    .flatMap(({ moments }) => [moments[0]?.at ?? [], moments.at(-1)?.at ?? []])
    .flat();
  const start = times.length > 0 ? Math.min(...times) : 0;
  const used = Math.max(start, ...times) - start;
  let columnLength = smallest.columnLength;
  while (used > columnLength * mostColumns) columnLength *= 2;
  const columns = Math.max(smallest.columns, Math.ceil(used / columnLength));
  return { start, columns, length: columns * columnLength };
}

/** For each column that the run has reached: the traffic in it, or else the pods at their worst. */
export function healthColumns(
  { moments }: TimelineHistory,
  { start, length, columns }: Axis,
): Sample[] {
  const samples: Sample[] = [];
  let previousTraffic: Sample = { good: 0, bad: 0 };
  let previousPods: Sample = { good: 0, bad: 0 };
  for (const { at, traffic, pods } of moments) {
    const index = Math.min(columns - 1, Math.floor(((at - start) * columns) / length));
    while (samples.length < index) samples.push(previousPods);
    const column = samples[index];
    if (traffic) {
      samples[index] = {
        good: (column?.good ?? 0) + traffic.good - previousTraffic.good,
        bad: (column?.bad ?? 0) + traffic.bad - previousTraffic.bad,
      };
      previousTraffic = traffic;
    } else {
      samples[index] = column && column.bad > pods.bad ? column : pods;
      previousPods = pods;
    }
  }
  return samples;
}

/** The time until which two recordings are the same. @param latest when one is known to have branched */
export function forkOf(a: Recording, b: Recording, latest: number): number {
  const count = Math.max(a.inputs.length, b.inputs.length);
  const pairs = Array.from({ length: count }, (_, i) => [a.inputs[i], b.inputs[i]] as const);
  const [inputOfA, inputOfB] =
    pairs.find(([x, y]) => JSON.stringify(x) !== JSON.stringify(y)) ?? [];
  return Math.min(latest, inputOfA?.at ?? latest, inputOfB?.at ?? latest);
}
