/** The answer for an object that is held up for no known reason. */
import type { ObjectSnapshot } from "../archive";
import type { PendingStep, ExplanationBuilder } from "../explanation-builder";
import { formatCount, say, joinSentences, shortenText } from "../words";

/** It gives the facts from which the reader can judge whether waiting will help, and does not guess. */
export function noCause(
  builder: ExplanationBuilder,
  { tracked, version }: ObjectSnapshot,
): PendingStep {
  const { time } = builder.moment;
  const label = builder.label(tracked);
  const seconds = Math.round((time - version.time) / 1_000);
  const text = say(
    `why has found no cause for this. ${label} last changed ${formatCount(seconds, "second")} ago.`,
    `why 没有找到原因。${label} 上一次变化是在 ${seconds} 秒前。`,
  );
  const warning = tracked.notes
    ?.filter((one) => one.isWarning && one.time <= time)
    .sort((a, b) => a.lastTime - b.lastTime)
    .at(-1);
  if (!warning) return builder.unknown(text);
  const message = shortenText(warning.message, 300);
  const event = say(`Its latest warning was: ${message}`, `它最近的一条警告是：${message}`);
  return builder.unknown(joinSentences(text, event));
}
