import type { TraceEvent } from "@/lib/sim";
import { field, textField } from "../model/fields";
import { phraseByLens, tellStateByLens } from "../words/describe-event";
import type { Telling } from "./event-line";
import { messageOf, type Step } from "./steps";

/** How much a step deserves a line, by what it is. */
export const worth = {
  /** It caused the failing event, or is what such a cause changed. */
  cause: 5.5,
  actionOfTest: 5,
  /** A change of state that the lab has a sentence for. */
  change: 5,
  /** A warning, a lost message or a failed request. */
  trouble: 4,
  write: 4,
  message: 3.5,
  log: 2.5,
  /** A GET, or an event of a watch. */
  read: 2,
};

/**
 * Returns 0 for a step that is never told.
 * @param causes the indices of the events that led to the failing one, the nearest first
 */
export function rateStep(telling: Telling, step: Step, causes: readonly number[]): number {
  const { model, lens } = telling;
  const { events } = model.trace;
  const { kind, detail } = events[step.index]!;
  const isEffectOfCause = causes.includes(model.cause[step.index]!);

  switch (kind) {
    case "send":
    case "deliver":
      return rateMessage(telling, step, causes);
    case "timer": {
      const nearest = causes.find((cause) => events[cause]!.kind === "timer");
      return step.index === nearest && textField(detail, "name") !== "" ? worth.cause : 0;
    }
    case "state":
      // A lab that draws nothing itself has only the fields of its states to show.
      if (!lens?.state) return isEffectOfCause && !lens?.Picture ? worth.cause : 0;
      if (tellStateByLens(model, step.index, "en", lens) === undefined) return 0;
      return isEffectOfCause ? worth.cause : worth.change;
    case "note":
      return worth.actionOfTest;
    case "log":
      if (isEffectOfCause) return worth.cause;
      return field(detail, "level") === "warn" ? worth.trouble : worth.log;
    case "error":
      // The test's own failure can be thrown inside a process. Its message is shown already.
      return field(detail, "name") === "AssertionFailed" ? 0 : worth.trouble;
    default:
      return worth.trouble;
  }
}

function rateMessage({ model, lens }: Telling, step: Step, causes: readonly number[]): number {
  const { events } = model.trace;
  const event = events[step.index]!;
  const response = step.response === undefined ? null : messageOf(events[step.response]!);
  const hasFailed = Number(field(response, "status")) >= 400;
  // A lab that has its own words for a read is about such reads.
  const isRoutine = isRead(event) && phraseByLens(messageOf(event), "en", lens) === undefined;
  if (isRoutine && !hasFailed) return worth.read;

  const isCause = step.events.some((index) => causes.includes(index));
  if (isCause || model.cause[step.index] === causes[0]) return worth.cause;
  if (!step.events.some((index) => events[index]!.kind === "deliver")) return 0;
  if (hasFailed) return worth.trouble;
  return field(messageOf(event), "request") === undefined ? worth.message : worth.write;
}

function isRead(event: TraceEvent): boolean {
  const message = messageOf(event);
  const method = field(field(message, "request") ?? null, "method");
  return method === "GET" || field(message, "http") === "chunk";
}
