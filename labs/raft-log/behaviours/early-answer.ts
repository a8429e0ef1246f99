/** These functions find a result that a server sent although its request was not committed. */
import type { Text } from "@/lib/contract/text";
import type { Counterexample, KeyValueInput, Operation } from "@/lib/sim";
import type { KeyValueCommand } from "@reconcile/api";
import type { Agreed } from "./applied";

type ClientOperation = Operation<KeyValueInput, string>;

/** A result that a server has sent to a client. */
export interface Answer {
  readonly server: string;
  readonly time: number;
  readonly client: string;
  readonly sequence: number;
  readonly value: string;
  /** The number of entries that any server had applied by then. */
  readonly applied: number;
}

export interface EarlyAnswer extends Answer {
  readonly operation: ClientOperation;
}

export const everyCommandWaits: Text = {
  en: "`propose` must append every command, even a `get`, and leave the answer until that entry is applied. A leader's own state may be stale.",
  zh: "`propose` 必须把每条命令都追加到日志，`get` 也不例外，等这个条目应用之后才能回复。Leader 自己的状态可能已经过时。",
};

export const earlyAnswerMessage: Text = {
  en: `A server answered a request that was not committed, and a client got a wrong result. ${everyCommandWaits.en}`,
  zh: `有服务器回复了尚未提交的请求，客户端得到了错误的结果。${everyCommandWaits.zh}`,
};

/**
 * Finds the early answer that explains a history which is not linearizable. It is either the wrong
 * read itself, or a write before it that has succeeded and was never applied.
 */
export function findEarlyAnswer(
  { order, stuck }: Counterexample<unknown, KeyValueInput, string>,
  history: readonly ClientOperation[],
  answers: readonly Answer[],
  agreed: Agreed,
): EarlyAnswer | undefined {
  const writes = order.filter(({ input }) => input.op !== "get");
  for (const operation of [stuck, ...writes.reverse()]) {
    const answer = findAnswer(operation, history, answers);
    if (!answer) continue;

    const index = findEntry(answer, agreed);
    const isEarlyRead = operation.input.op === "get" && (index ?? 0) > answer.applied;
    if (index === undefined || isEarlyRead) return { ...answer, operation };
  }
  return undefined;
}

function findAnswer(
  { client, start, output }: ClientOperation,
  history: readonly ClientOperation[],
  answers: readonly Answer[],
): Answer | undefined {
  // A client numbers its operations from 1.
  const sequence = history.filter((each) => each.client === client && each.start <= start).length;
  return answers.find(
    (answer) => answer.client === client && answer.sequence === sequence && answer.value === output,
  );
}

/** The index of the first applied entry that holds the answer's request. */
function findEntry({ client, sequence }: Answer, agreed: Agreed): number | undefined {
  for (const [index, { entry }] of agreed) {
    const [, command] = JSON.parse(entry) as [number, KeyValueCommand | null];
    if (command?.client === client && command.sequence === sequence) return index;
  }
  return undefined;
}
