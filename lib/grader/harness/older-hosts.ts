/** A host rejects fields that it doesn't know, so it gets the events of the version that it names. */
import type { ListedFault } from "../../contract/fault-list";
import { describeMissingAwait } from "../../contract/missing-await";
import type { Failure, Stop } from "../../contract/report";
import type { EarlyEvent, GuestEvent } from "./protocol";

type Event = GuestEvent | EarlyEvent;

/** @param eventsVersion the version that the host can parse */
export function removeNewerFields(event: Event, eventsVersion = 1): Event {
  if (eventsVersion >= 3) return event;
  const ofVersion2 = removeSendCounts(removeStory(event));
  return eventsVersion === 2 ? ofVersion2 : toVersion1(ofVersion2);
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

/**
 * Hosts of release 1.3 and before don't say which release they are. So all of them get the same
 * events, with any newer advice as part of the message.
 */
function toVersion1(event: Event): Event {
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
