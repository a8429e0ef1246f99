/** This story lists the clients' requests and responses when a result is wrong or missing. */
import type { Counterexample, KeyValueInput, Operation, StoryEvent, TraceEvent } from "@/lib/sim";
import { wordOf } from "../observe";
import type { EarlyAnswer } from "./early-answer";
import type { ServerState } from "./entry-story";
import { tellLastRestore } from "./machine-story";

type Events = readonly TraceEvent[];
type ClientOperation = Operation<KeyValueInput, string>;

/** So many writes are told before the result that contradicts them. */
const room = 4;
/** Without faults, a leader answers a request within this many ms. */
const answerTime = 100;

/** The last writes of a key, and the result that no order of them explains. */
export function tellContradiction(
  events: Events,
  { order, stuck }: Counterexample<unknown, KeyValueInput, string>,
  early: EarlyAnswer | undefined,
): StoryEvent[] {
  const committed = indexCommitted(events);
  const result = tellOperation(stuck, committed);
  const writes = order.filter(({ input }) => input.op !== "get");
  if (early) {
    // A stale read is explained by the last write only if that had succeeded before it began.
    const missed = writes
      .slice(-1)
      .filter(({ end = Infinity }) => early.operation === stuck && end < stuck.start);
    const lines = [
      ...missed.map((write) => tellOperation(write, committed)),
      tellEarlyAnswer(events, early),
    ];
    return [...lines.sort((a, b) => a.time - b.time), result];
  }

  const isRead = ({ input }: ClientOperation): boolean =>
    "value" in input && (stuck.output ?? "").includes(input.value);
  const told = new Set([...writes.filter(isRead).slice(-2), ...writes.slice(-room)]);

  const lines = [...told].map((write) => tellOperation(write, committed));
  const restore = tellRestoreBefore(events, stuck);
  if (restore) lines.push(restore);
  return [...lines.sort((a, b) => a.time - b.time), result];
}

/** The line says that the server has appended nothing only if the trace shows it. */
function tellEarlyAnswer(
  events: Events,
  { server, time, client, operation }: EarlyAnswer,
): StoryEvent {
  const request = nameRequest(operation.input);
  const delivery = events.findLast(
    (event) => event.time === time && event.process === server && isDeliveryFrom(event, client),
  );
  const text =
    delivery && findAppended(events, delivery) === undefined
      ? {
          en: `${server} answers ${client}'s ${request} at once, and appends no entry for it`,
          zh: `${server} 直接回复了 ${client} 的 ${request}，没有为它追加条目`,
        }
      : {
          en: `${server} answers ${client}'s ${request}, which is not committed`,
          zh: `${server} 回复了 ${client} 的 ${request}，而这个请求还没有提交`,
        };
  return { time, process: server, text };
}

/** The snapshot from which the server that gave a result had its state, if it had it from one. */
function tellRestoreBefore(
  events: Events,
  { client, end }: ClientOperation,
): StoryEvent | undefined {
  const response = events.find(
    ({ kind, process, time }) => kind === "deliver" && process === client && time === end,
  );
  const send = response && events[response.cause];
  const restore = send && tellLastRestore(events.slice(0, send.id), send.process);
  if (!restore) return undefined;

  const text = {
    en: `${restore.text.en}. It later gives the wrong result`,
    zh: `${restore.text.zh}。后来错误的结果就是它给出的`,
  };
  return { ...restore, text };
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
  const retry = tellLastRetry(events, client, now);
  const end = { time: now, process: client, text: waits };
  return [{ ...first, text: asks }, commits, retry, end].filter((line) => line !== undefined);
}

/** Tells how the leader handled the last copy of a request for which it had enough time. */
function tellLastRetry(events: Events, client: string, now: number): StoryEvent | undefined {
  const delivery = events.findLast(
    (event) =>
      event.time < now - answerTime &&
      isDeliveryFrom(event, client) &&
      stateOf(events, event.process, event.id)?.role === "leader",
  );
  if (!delivery) return undefined;

  const leader = delivery.process;
  const index = findAppended(events, delivery);
  if (index === undefined) {
    const text = {
      en: `${leader}, the leader, gets a retry of the request, and appends no entry for it`,
      zh: `Leader ${leader} 收到重试的请求，却没有为它追加条目`,
    };
    return { ...delivery, text };
  }

  const { lastApplied } = stateOf(events, leader, Infinity)!;
  const text = {
    en: `${leader}, the leader, appends a retry as entry ${index}. Its lastApplied later reaches ${lastApplied}, but it sends no result`,
    zh: `Leader ${leader} 把重试的请求追加为第 ${index} 条。它的 lastApplied 后来到了 ${lastApplied}，却没有发出结果`,
  };
  return { ...delivery, text };
}

function isDeliveryFrom({ kind, detail }: TraceEvent, client: string): boolean {
  return kind === "deliver" && (detail as { readonly from: string }).from === client;
}

/** The index of the entry that a server appended when it got this request, if it appended one. */
function findAppended(events: Events, { id, process }: TraceEvent): number | undefined {
  const after = events.findLast(({ kind, cause }) => kind === "state" && cause === id);
  if (!after) return undefined;

  const index = lastIndexOf(after.detail as unknown as ServerState);
  return index === lastIndexOf(stateOf(events, process, id)!) ? undefined : index;
}

/** A server's last state before the event with the id `before`. */
function stateOf(events: Events, server: string, before: number): ServerState | undefined {
  return events.findLast(
    ({ id, kind, process }) => id < before && kind === "state" && process === server,
  )?.detail as ServerState | undefined;
}

function lastIndexOf({ log }: ServerState): number {
  return log.first + log.entries.length - 1;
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
