import type { ListedFault } from "@/lib/contract/fault-list";
import { storyMessages } from "@/lib/i18n/messages/trace-story";
import type { TraceEvent } from "@/lib/sim";
import { field } from "../model/fields";
import { closeUpChinese, ms } from "../words/format";
import { tellFaultSpan } from "../words/tell-fault";
import { isKeepAlive, lineOf, type Telling } from "./event-line";

/** Tells a fault in whole sentences. A crash also has the last step of its process. */
export function tellListedFault(telling: Telling, fault: ListedFault): string {
  const { model, locale } = telling;
  const { events } = model.trace;
  const span = tellFaultSpan(fault, locale);
  if (fault.kind !== "crash") return span;

  const crash = events.findIndex(
    ({ kind, process, time }) => kind === "crash" && process === fault.process && time === fault.at,
  );
  if (crash < 0) return span;

  const words = storyMessages[locale];
  const sentences = [span];
  const step = findLastStep(events, crash);
  if (step !== undefined) {
    const { time, text } = lineOf(telling, step);
    sentences.unshift(words.sentence(words.lastStep(ms(time, locale), text)));
  }

  const unsynced = Number(field(events[crash]!.detail, "unsynced"));
  if (unsynced > 0) sentences.push(words.unsynced(unsynced));
  return closeUpChinese(sentences.join(words.betweenSentences), locale);
}

/** Returns the index of the last send or sync of a process in the life that a crash ends. */
function findLastStep(events: readonly TraceEvent[], crash: number): number | undefined {
  for (let index = crash - 1; index >= 0; index--) {
    const event = events[index]!;
    if (event.process !== events[crash]!.process || isKeepAlive(event)) continue;
    if (event.kind === "send" || event.kind === "sync") return index;
    if (event.kind === "restart") break;
  }
  return undefined;
}
