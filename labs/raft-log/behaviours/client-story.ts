/** This story lists the clients' requests and responses when a result is wrong or missing. */
import type { Counterexample, KeyValueInput, Operation, StoryEvent, TraceEvent } from "@/lib/sim";
import { wordOf } from "../observe";
import type { ServerState } from "./entry-story";

type Events = readonly TraceEvent[];
type ClientOperation = Operation<KeyValueInput, string>;

/** So many writes are told before the result that contradicts them. */
const room = 4;

/** The last writes of a key, and the result that no order of them explains. */
export function tellContradiction(
  events: Events,
  { order, stuck }: Counterexample<unknown, KeyValueInput, string>,
): StoryEvent[] {
  const writes = order.filter(({ input }) => input.op !== "get");
  const isRead = ({ input }: ClientOperation): boolean =>
    "value" in input && (stuck.output ?? "").includes(input.value);
  const told = new Set([...writes.filter(isRead).slice(-2), ...writes.slice(-room)]);

  const committed = indexCommitted(events);
  const lines = [...told].map((write) => tellOperation(write, committed));
  return [...lines.sort((a, b) => a.time - b.time), tellOperation(stuck, committed)];
}

/** The request that a client has waited for the longest, and what became of it. */
export function tellUnanswered(
  events: Events,
  operation: ClientOperation,
  now: number,
): StoryEvent[] {
  const { client, input, start } = operation;
  const sends = events.filter(
    ({ kind, process, time }) => kind === "send" && process === client && time >= start,
  );
  const [first] = sends;
  if (!first) return [];

  const request = nameRequest(input);
  const asks = { en: `${client} asks for ${request}`, zh: `${client} 发出请求 ${request}` };
  const waits = {
    en: `${client} has sent the request ${sends.length} times, and still has no result`,
    zh: `${client} 已把这个请求发了 ${sends.length} 次，仍没有得到结果`,
  };
  // Reads of one key look alike in a log, so only a write can be found there.
  const commit = input.op === "get" ? undefined : indexCommitted(events).get(wordIn(input));
  const commits = commit && {
    ...commit.first,
    text: {
      en: `${commit.first.process} commits the request as entry ${commit.indices[0]}`,
      zh: `${commit.first.process} 把这个请求提交为第 ${commit.indices[0]} 条`,
    },
  };
  const end = { time: now, process: client, text: waits };
  return [{ ...first, text: asks }, ...(commits ? [commits] : []), end];
}

interface Committed {
  /** The state in which a server had first committed it. */
  readonly first: TraceEvent;
  readonly indices: number[];
}

/** The entries in which each command was committed, by the command's word. */
function indexCommitted(events: Events): Map<string, Committed> {
  const committed = new Map<string, Committed>();
  let last = 0;
  for (const event of events) {
    if (event.kind !== "state") continue;
    const { log, commitIndex } = event.detail as unknown as ServerState;
    for (; last < commitIndex; last++) {
      const word = log.entries[last + 1 - log.first]?.[1] ?? "";
      if (!committed.has(word)) committed.set(word, { first: event, indices: [] });
      committed.get(word)!.indices.push(last + 1);
    }
  }
  return committed;
}

function tellOperation(
  { client, input, output, start, end }: ClientOperation,
  committed: ReadonlyMap<string, Committed>,
): StoryEvent {
  const request = nameRequest(input);
  const line = { time: end ?? start, process: client };
  if (input.op === "get") {
    const value = JSON.stringify(output);
    const text = {
      en: `${client}'s ${request} returns ${value}`,
      zh: `${client} 的 ${request} 返回 ${value}`,
    };
    return { ...line, text };
  }

  const indices = committed.get(wordIn(input))?.indices ?? [];
  const entries = `${indices.length === 1 ? "entry" : "entries"} ${indices.join(" and ")}`;
  const en = indices.length === 0 ? "It is never committed" : `It is committed as ${entries}`;
  const zh = indices.length === 0 ? "它始终没有被提交" : `它被提交为第 ${indices.join("、")} 条`;
  const text = {
    en: `${client}'s ${request} ${end === undefined ? "is sent" : "succeeds"}. ${en}`,
    zh: `${client} 的 ${request} ${end === undefined ? "已发出" : "成功"}。${zh}`,
  };
  return { ...line, text };
}

function nameRequest(input: KeyValueInput): string {
  const value = "value" in input ? `, ${JSON.stringify(input.value)}` : "";
  return `${input.op}(${input.key}${value})`;
}

function wordIn(operation: KeyValueInput): string {
  return wordOf({ operation: { ...operation } });
}
