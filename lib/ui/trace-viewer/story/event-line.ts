import type { Locale } from "@/lib/i18n/locales";
import { eventMessages } from "@/lib/i18n/messages/trace-events";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import type { TraceEvent } from "@/lib/sim";
import type { TraceLens } from "../lens";
import { field, textField } from "../model/fields";
import type { TraceModel } from "../model/trace-model";
import { describeEvent, messagePhrase } from "../words/describe-event";
import { clip, formatBriefly } from "../words/format";
import { nameProcess } from "../words/name-fields";
import type { Line } from "./line";

/** A run, and how to put it into words. */
export interface Telling {
  readonly model: TraceModel;
  readonly locale: Locale;
  readonly lens: TraceLens | undefined;
}

/** The failure already quotes the whole exception above its story. */
const maxExceptionLength = 80;

/** These HTTP frames only keep a connection open. */
const keepAliveFrames: ReadonlySet<string> = new Set(["ping", "pong"]);

/** An event's line, with the viewer's sentence. */
export function lineOf(telling: Telling, index: number): Line {
  const event = telling.model.trace.events[index]!;
  const { time, process, kind, detail } = event;
  const line: Line = { index, time, process, text: tellEvent(telling, index), tone: "plain" };

  if (kind === "send") return { ...line, message: { from: process, to: textField(detail, "to") } };
  if (kind === "deliver" || kind === "drop")
    return { ...line, message: { from: textField(detail, "from"), to: process } };
  if (kind === "crash" || kind === "pause" || kind === "fault") return { ...line, tone: "fault" };
  return line;
}

export function isKeepAlive({ detail }: TraceEvent): boolean {
  return keepAliveFrames.has(textField(field(detail, "message") ?? null, "http"));
}

function tellEvent(telling: Telling, index: number): string {
  const { model, locale, lens } = telling;
  const event = model.trace.events[index]!;
  if (event.kind === "send" || event.kind === "deliver") return tellMessage(telling, event);

  const sentence = describeEvent(model, index, locale, lens);
  if (event.kind === "error") return clip(sentence.split("\n")[0]!, maxExceptionLength);
  return event.kind === "note" ? storyMessages[locale].test(sentence) : sentence;
}

/** The viewer's own sentence also says how long the message took, which a story does not need. */
function tellMessage({ locale, lens }: Telling, { kind, process, detail }: TraceEvent): string {
  const words = eventMessages[locale].tell;
  const message = field(detail, "message");
  // Without a lens, only its data tells one message from the next of its type.
  const phrase = lens ? messagePhrase(message, locale, lens) : formatBriefly(message);
  const name = (each: string): string => nameProcess(each, locale, lens);

  if (kind === "send") return words.send(name(process), name(textField(detail, "to")), phrase, "");
  return words.deliver(name(process), name(textField(detail, "from")), phrase, "");
}
