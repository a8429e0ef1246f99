import { bisectLeft } from "d3-array";
import { maxLineLength } from "@/lib/contract/story";
import { engineMessage } from "@/lib/i18n/engine-message";
import type { Locale } from "@/lib/i18n/locales";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import type { Json } from "@/lib/sim";
import type { TraceLens } from "../lens";
import { faultOf, field, textField } from "../model/fields";
import { End } from "../model/arrows";
import type { TraceModel } from "../model/trace-model";
import { tellFault } from "./tell-fault";
import { clip, closeUpChinese, formatBriefly, ms } from "./format";
import { nameFields, nameOf, nameProcess } from "./name-fields";
import { tellState } from "./tell-state";

/**
 * A message's label: the lens's, or else the field that names its kind, or else its shortened JSON.
 */
export function messageWord(
  message: Json | undefined,
  locale: Locale,
  lens: TraceLens | undefined,
  room = 28,
): string {
  if (message === undefined || message === null) return eventMessages[locale].tell.message;
  const lensText = askLens(() => lens?.message?.(message, locale));
  if (lensText !== undefined && lensText !== "") return clip(lensText, room);
  for (const name of ["type", "kind", "method", "op"]) {
    const value = field(message, name);
    if (typeof value === "string" && value !== "") return formatBriefly(value, room);
  }
  return formatBriefly(message, room);
}

/** A message as part of a sentence, which has more room than an arrow. */
export function messagePhrase(
  message: Json | undefined,
  locale: Locale,
  lens: TraceLens | undefined,
): string {
  const phrase =
    message === undefined ? undefined : askLens(() => lens?.messagePhrase?.(message, locale));
  return phrase || messageWord(message, locale, lens, 48);
}

/**
 * A lens reads data from a student's code. If it throws or returns no string, this is undefined.
 */
function askLens(ask: () => unknown): string | undefined {
  try {
    const word = ask();
    return typeof word === "string" ? word : undefined;
  } catch {
    return undefined;
  }
}

/** What happened, as a sentence without its full stop; says nothing of what happens after the virtual time `until`. */
export function describeEvent(
  model: TraceModel,
  index: number,
  locale: Locale,
  lens?: TraceLens,
  until = Infinity,
): string {
  // Exceptions, logs and names come from the student's code, and may have any length.
  const sentence = clip(buildSentence(model, index, locale, lens, until), maxLineLength);
  return closeUpChinese(sentence, locale);
}

function buildSentence(
  model: TraceModel,
  index: number,
  locale: Locale,
  lens: TraceLens | undefined,
  until: number,
): string {
  const words = eventMessages[locale].tell;
  const event = model.trace.events[index]!;
  const { detail, kind } = event;
  const translateName = (process: string) => nameProcess(process, locale, lens);
  const process = translateName(event.process);
  const from = translateName(textField(detail, "from"));

  switch (kind) {
    case "start":
      return words.start(process);
    case "restart":
      return words.restart(process);
    case "pause":
      return words.pause(process);
    case "resume":
      return words.resume(process);
    case "crash":
      return words.crash(process, toCount(field(detail, "unsynced")));
    case "send":
      return (isAnswer(field(detail, "message")) ? words.answer : words.send)(
        process,
        translateName(textField(detail, "to")),
        messagePhrase(field(detail, "message"), locale, lens),
        describeFate(model, index, locale, until),
      );
    case "duplicate":
      return words.duplicate(process, translateName(textField(detail, "to")));
    case "deliver": {
      const sent = findSendIndex(model, index);
      const age = sent < 0 ? 0 : model.time[index]! - model.time[sent]!;
      return (isAnswer(sentMessage(model, sent)) ? words.deliverAnswer : words.deliver)(
        process,
        from,
        messagePhrase(sentMessage(model, sent), locale, lens),
        age === 0 ? "" : words.sentBefore(ms(age, locale)),
      );
    }
    case "drop": {
      const what = messagePhrase(sentMessage(model, findSendIndex(model, index)), locale, lens);
      const reason = field(detail, "reason");
      return (
        reason === "partition" ? words.partition : reason === "down" ? words.down : words.loss
      )(process, from, what);
    }
    case "timer":
      return words.timer(process, textField(detail, "name"));
    case "sync":
      return words.sync(process, toCount(field(detail, "keys")));
    case "fault":
    case "heal": {
      const fault = faultOf(detail);
      return words[kind](fault === undefined ? formatBriefly(detail) : tellFault(fault, locale));
    }
    case "state": {
      const before = stateBefore(model, index);
      return (
        askLens(() => lens?.state?.(event.process, detail, before, locale)) ??
        tellState(
          process,
          nameFields(detail, locale, lens),
          nameFields(before, locale, lens),
          locale,
        )
      );
    }
    case "log": {
      const fields = field(detail, "fields");
      const logText = `${textField(detail, "message")}${fields === undefined ? "" : ` ${formatBriefly(fields, 120)}`}`;
      return (field(detail, "level") === "warn" ? words.warns : words.said)(process, logText);
    }
    case "error": {
      const message = textField(detail, "message");
      return words.error(
        process,
        engineMessage(
          `${textField(detail, "name")}${message === "" ? "" : `: ${message}`}`,
          locale,
        ),
      );
    }
    case "violation": {
      const rule = textField(detail, "invariant");
      const message = textField(detail, "message");
      const what = lens?.violation?.(rule, message, locale) ?? message;
      return words.violation(nameOf(rule, locale, lens), what);
    }
    default: {
      const data = field(detail, "data");
      const note = textField(detail, "text");
      const text = askLens(() => lens?.note?.(note, locale)) ?? note;
      return `${text}${data === undefined ? "" : ` ${formatBriefly(data, 120)}`}`;
    }
  }
}

/** Whether a message is the response to an HTTP request. */
function isAnswer(message: Json | undefined): boolean {
  return message !== undefined && typeof field(message, "status") === "number";
}

/** What a message that was delivered or lost said; undefined if the trace does not hold its sending. */
function sentMessage(model: TraceModel, send: number): Json | undefined {
  return send < 0 ? undefined : field(model.trace.events[send]!.detail, "message");
}

/** What a process showed of itself before this event; undefined if nothing. */
function stateBefore(model: TraceModel, index: number): Json | undefined {
  const shown = model.states[model.lane[index]!]!;
  const before = shown[bisectLeft(shown, index) - 1];
  return before === undefined ? undefined : model.trace.events[before]!.detail;
}

/** Index of the sending of what was delivered or lost at an event; -1 if it is not in the trace. */
function findSendIndex(model: TraceModel, index: number): number {
  const arrow = model.arrowAt[index]!;
  return arrow < 0 ? -1 : model.arrows.from[arrow]!;
}

/** Says whether and when a message arrives, for the sentence about its sending. */
function describeFate(model: TraceModel, send: number, locale: Locale, until: number): string {
  const { begin, from, to, end, size, copy } = model.arrows;
  const words = eventMessages[locale].tell;
  for (let arrow = bisectLeft(begin, send); arrow < size && begin[arrow] === send; arrow++) {
    if (from[arrow] !== send || copy[arrow] === 1) continue;
    if (to[arrow]! >= 0 && model.time[to[arrow]!]! > until) return words.isUnderWay;
    if (to[arrow]! < 0) return words.isOpen;
    const takes = model.time[to[arrow]!]! - model.time[send]!;
    if (end[arrow] !== End.arrived) return words.isLost;
    return takes === 0 ? words.arrivesAtOnce : words.arrives(ms(takes, locale));
  }
  return "";
}

function toCount(value: Json | undefined): number {
  return typeof value === "number" ? value : 0;
}
