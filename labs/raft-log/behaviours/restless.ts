/** Says what a cluster repeats when its messages never stop. */
import type { Text } from "@/lib/contract/text";
import type { RaftMessage } from "@reconcile/api";

export interface Sent {
  readonly from: string;
  readonly to: string;
  readonly message: RaftMessage;
}

/** @param sent the latest messages of the servers */
export function explainRestless(sent: readonly Sent[], events: number): Text {
  const en = `The servers are still exchanging messages after ${events} events.`;
  const zh = `已经发生了 ${events} 个事件，服务器之间还在不停地发消息。`;

  const responses = sent.filter(({ message }) => /^(Append|Install).*Response$/.test(message.type));
  const countLike = (response: Sent): number =>
    responses.filter((other) => JSON.stringify(other) === JSON.stringify(response)).length;
  const [repeated] = responses.toSorted((a, b) => countLike(b) - countLike(a));
  if (!repeated || countLike(repeated) < 2) return { en, zh };

  const { from, to, message } = repeated;
  const response = `\`${JSON.stringify(message)}\``;
  return {
    en: `${en} ${from} keeps giving the leader ${to} this response: ${response}. What the leader sends next depends on that response, and on what \`maybeUpdate\` does with it.`,
    zh: `${zh}${from} 反复给 Leader ${to} 这个响应：${response}。Leader 接下来发什么，取决于这个响应，以及 \`maybeUpdate\` 如何处理它。`,
  };
}
