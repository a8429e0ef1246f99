/**
 * The installed commands of release 1.4 and earlier ones are hosts of today's labs. A host rejects
 * fields that it doesn't know, so it gets the events of the version that it names.
 */
import type { ListedFault } from "../../../contract/fault-list";
import { describeMissingAwait } from "../../../contract/missing-await";
import type { Failure, Stop } from "../../../contract/report";
import type { EarlyEvent, GuestEvent } from "../protocol";

type Event = GuestEvent | EarlyEvent;

/** V8 lacks this global. The harness deletes it later. */
const isQuickJs = "InternalError" in globalThis;

/**
 * Returns the version for a host that names none: 1 for release 1.3, and 0 for earlier ones. The
 * sandbox of 1.3 allows more than 5,000 nested calls, and earlier ones about 1,000. Under a
 * debugger, all of them run on V8 and look the same, so they get 0.
 */
export function detectEventsVersion(): number {
  const nest = (calls: number): number => (calls > 0 ? nest(calls - 1) + 1 : 0);
  try {
    nest(5_000);
    return isQuickJs ? 1 : 0;
  } catch {
    return 0;
  }
}

/** @param eventsVersion the version that the host can parse */
export function removeNewerFields(event: Event, eventsVersion: number): Event {
  let result = event;
  if (eventsVersion < 3) result = removeSendCounts(removeStory(result));
  if (eventsVersion < 2) result = removeScheduleDetails(result);
  if (eventsVersion < 1) result = inlineAdvice(result);
  return result;
}

function removeStory(event: Event): Event {
  if (!("report" in event) || !event.report.story) return event;
  const { story: _story, ...report } = event.report;
  return { ...event, report };
}

/** A crash after a send becomes a plain crash. */
function removeSendCounts(event: Event): Event {
  if (!("report" in event) || !event.report.schedule) return event;

  const { faults, happened } = event.report.schedule;
  const schedule = {
    ...event.report.schedule,
    faults: faults.map(removeSendCount),
    ...(happened && { happened: happened.map(removeSendCount) }),
  };
  return { ...event, report: { ...event.report, schedule } };
}

/** Events are sent as JSON, which leaves out an undefined field. */
function removeSendCount<F extends ListedFault>(fault: F): F {
  return { ...fault, afterSends: undefined };
}

function removeScheduleDetails(event: Event): Event {
  if (!("report" in event) || !event.report.schedule) return event;
  const { seed, processes, faults, until } = event.report.schedule;
  return { ...event, report: { ...event.report, schedule: { seed, processes, faults, until } } };
}

/** Advice that has a field of its own becomes part of the message. */
function inlineAdvice(event: Event): Event {
  if (event.type === "stopped") return { ...event, stop: inlineExplanation(event.stop) };
  if (!("report" in event) || !event.report.failure) return event;
  const failure = inlineMissingAwaits(event.report.failure);
  return { ...event, report: { ...event.report, failure } };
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
