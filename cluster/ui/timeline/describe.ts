import type { Locale } from "@/lib/i18n/locales";
import type { ActiveFault } from "../../live/faults";
import { commandMarks } from "@/cluster/session/timeline/marks";
import type { Moment, TimelineHistory } from "@/cluster/session/timeline/history";
import { clockText } from "@/cluster/session/timeline/clock-text";
import { consoleWords } from "../common/words";
import type { Branch } from "./branches";
import { timelineWords } from "./words";

const longestCommand = 120;

export const nameOf = (branch: Branch | undefined, locale: Locale): string =>
  branch ? timelineWords[locale].branch(branch.saved.number) : timelineWords[locale].original;

/** The command that comes right after a moment, or else the last one before it. */
export function commandNear(
  past: TimelineHistory,
  moment: Moment,
  locale: Locale,
): { relation: string; text: string } | undefined {
  const words = timelineWords[locale];
  const marks = commandMarks(past);
  const next = marks.find(({ before }) => before === moment);
  const mark = next ?? marks.findLast(({ input }) => input < moment.inputs);
  const text = (mark?.text ?? words.deployment).slice(0, longestCommand);
  return mark && { relation: next ? words.before : words.after, text };
}

export const faultText = ({ kind, target }: ActiveFault, locale: Locale): string =>
  `${target} ${consoleWords[locale].faults.states[kind]}`;

/** Everything that the track draws at a moment, for a screen reader. */
export function describeForScreenReader(
  past: TimelineHistory,
  moment: Moment,
  locale: Locale,
): string {
  const words = timelineWords[locale];
  const { at, traffic, pods, snapshot } = moment;
  const command = commandNear(past, moment, locale);
  return [
    clockText(at),
    command && `${command.relation} ${command.text}`,
    traffic && words.traffic[traffic.measure](traffic.bad),
    words.pods(pods.good, pods.good + pods.bad),
    ...snapshot.faults.map((fault) => faultText(fault, locale)),
  ]
    .filter(Boolean)
    .join(locale === "zh" ? "，" : ", ");
}
