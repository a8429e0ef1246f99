import type { Position } from "./report";
import type { Text } from "./text";

/** How code can lose a promise: at a call, in an array method's callback, or by returning it from `try`. */
export const awaitMistakes = ["call", "callback", "try"] as const;
export type AwaitMistake = (typeof awaitMistakes)[number];

/** A line whose promise was not awaited. */
export interface MissingAwait {
  readonly at: Position;
  readonly mistake: AwaitMistake;
}

/** A failure names at most this many lines. */
export const maxMissingAwaits = 3;

const reasons: Readonly<Record<AwaitMistake, Text>> = {
  call: {
    en: "A call there returned a promise, and nothing waited for it. (To run it in the background on purpose, put `void` before it.)",
    zh: "那里的调用返回了 Promise，却没有代码等待它完成。（如果有意让它在后台运行，请在前面写上 `void`。）",
  },
  callback: {
    en: "A callback there started a promise, and array methods such as `forEach` do not wait for it. Use `for...of` with `await`, or `await Promise.all(list.map(...))`.",
    zh: "那里的回调产生了 Promise，而 `forEach` 等数组方法不会等待它。请改用 `for...of` 加 `await`，或者 `await Promise.all(list.map(...))`。",
  },
  try: {
    en: "A promise is returned there from inside `try`, so `catch` and `finally` do not wait for it. Write `return await`.",
    zh: "那里在 `try` 内直接返回了 Promise，`catch` 和 `finally` 不会等待它。请写成 `return await`。",
  },
};

/** The question and the advice, with code between backticks. */
export function describeMissingAwait({ at: { file, line }, mistake }: MissingAwait): Text {
  return {
    en: `Is an \`await\` missing at ${file}:${line}? ${reasons[mistake].en}`,
    zh: `${file}:${line} 是不是漏写了 \`await\`？${reasons[mistake].zh}`,
  };
}
