/** The answer for an object that is held up for no known reason. */
import type { Item } from "../archive";
import type { Draft, Story } from "../story";
import { counted, say, sentences, shortened } from "../words";

/** It gives the facts from which the reader can judge whether waiting will help, and does not guess. */
export function noCause(story: Story, { of, version }: Item): Draft {
  const { time } = story.moment;
  const [label, seconds] = [story.label(of), Math.round((time - version.time) / 1_000)];
  const text = say(
    `why has found no cause for this. ${label} last changed ${counted(seconds, "second")} ago.`,
    `why 没有找到原因。${label} 上一次变化是在 ${seconds} 秒前。`,
  );
  const warning = of.notes
    ?.filter((one) => one.isWarning && one.time <= time)
    .sort((a, b) => a.lastTime - b.lastTime)
    .at(-1);
  if (!warning) return story.unknown(text);
  const message = shortened(warning.message, 300);
  const event = say(`Its latest warning was: ${message}`, `它最近的一条警告是：${message}`);
  return story.unknown(sentences(text, event));
}
