import type { Locale } from "@/lib/i18n/locales";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import { punctuation } from "@/lib/i18n/punctuation";
import type { TraceLens } from "../lens";
import { field, textField } from "../model/fields";
import type { TraceModel } from "../model/trace-model";
import { describeEvent, messagePhrase } from "../words/describe-event";
import { nameProcess } from "../words/name-fields";
import type { Line } from "./line";

/** A run, and how to put it into words. */
export interface Telling {
  readonly model: TraceModel;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
}

/** An event's line, with the viewer's sentence. */
export function lineOf(telling: Telling, index: number): Line {
  const { model, locale, lens } = telling;
  const { time, process, kind, detail } = model.trace.events[index]!;
  const sentence = describeEvent(model, index, locale, lens);
  const text = kind === "note" ? storyMessages[locale].test(sentence) : sentence;
  const isWrong = kind === "violation" || kind === "error";
  const line: Line = { index, time, process, text, tone: isWrong ? "wrong" : "plain" };

  if (kind === "send") return lineOfSends(telling, [index]);
  if (kind !== "deliver" && kind !== "drop") return line;

  const from = textField(detail, "from");
  const message = { from, to: [process] };
  if (kind === "drop") return { ...line, message };

  // The viewer's sentence also has the message's age, to a fraction of a millisecond.
  const phrase = messagePhrase(field(detail, "message"), locale, lens);
  const receiver = nameProcess(process, locale, lens);
  const sender = nameProcess(from, locale, lens);
  return {
    ...line,
    message,
    text: eventMessages[locale].tell.deliver(receiver, sender, phrase, ""),
  };
}

/**
 * The line of one message that a process sends to one or more others.
 * @param response index of the sending of the response, if the line should tell that too
 */
export function lineOfSends(telling: Telling, sends: readonly number[], response?: number): Line {
  const { model, locale, lens } = telling;
  const { events } = model.trace;
  const index = sends[0]!;
  const { time, process } = events[index]!;
  const to = sends.map((send) => textField(events[send]!.detail, "to"));
  const name = (each: string): string => nameProcess(each, locale, lens);
  const phraseOf = (send: number): string =>
    messagePhrase(field(events[send]!.detail, "message"), locale, lens);

  const receivers = to.map(name).join(punctuation[locale].list);
  const sent = eventMessages[locale].tell.send(name(process), receivers, phraseOf(index), "");
  const text =
    response === undefined ? sent : storyMessages[locale].answered(sent, phraseOf(response));
  return { index, time, process, text, tone: "plain", message: { from: process, to } };
}
