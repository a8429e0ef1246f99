/**
 * Hosts of release 1.3 and before reject fields that they don't know, and don't say which release
 * they are. So all of them get the same events, with any newer advice as part of the message.
 */
import { describeMissingAwait } from "../../contract/missing-await";
import type { Failure, Stop } from "../../contract/report";
import type { EarlyEvent, GuestEvent } from "./protocol";

export function removeNewerFields(event: GuestEvent | EarlyEvent): GuestEvent | EarlyEvent {
  if (event.type === "stopped") return { ...event, stop: inlineExplanation(event.stop) };
  if (!("report" in event) || !event.report.failure) return event;
  const report = { ...event.report, failure: inlineMissingAwaits(event.report.failure) };
  if (!report.schedule) return { ...event, report };
  const { seed, processes, faults, until } = report.schedule;
  return { ...event, report: { ...report, schedule: { seed, processes, faults, until } } };
}

/** A stop's message has no language, so it gets both. */
function inlineExplanation({ explanation, ...stop }: Stop): Stop {
  if (!explanation) return stop;
  return { ...stop, message: [stop.message, explanation.en, explanation.zh].join("\n") };
}

function inlineMissingAwaits({ missingAwaits, ...failure }: Failure): Failure {
  if (!missingAwaits) return failure;
  const lines = missingAwaits.map(describeMissingAwait);
  if (failure.message) lines.push(failure.message);
  const en = lines.map((line) => line.en).join("\n");
  const zh = lines.map((line) => line.zh).join("\n");
  return { ...failure, message: { en, zh } };
}
