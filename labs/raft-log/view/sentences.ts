import type { Locale } from "@/lib/i18n/locales";
import type { Json } from "@/lib/sim";
import { fieldsOf } from "@/lib/ui/trace-viewer/read-json";
import { messagePhrase as electionPhrase, tellRole } from "../../raft-election/view/sentences";

const entries = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`;

const en = {
  entries,
  empty: (after: number) => `an empty message after entry ${after}`,
  acknowledgment: (index: number) => `an acknowledgment up to entry ${index}`,
  rejection: "a rejection",
  rejectionAfter: (index: number) => `a rejection of the message after entry ${index}`,
  snapshot: (index: number) => `a snapshot up to entry ${index}`,
  request: (op: string, key: string) => `the request “${op} ${key}”`,
  result: "a result",
  notLeader: "a “not the leader” response",
  commits: (server: string, index: number) => `${server} commits up to entry ${index}`,
  snapshots: (server: string, index: number, first: number) =>
    `${server} now has a snapshot up to entry ${index}, and keeps entries from ${first} on`,
};

const zh: typeof en = {
  entries: (first, last) => (first === last ? `第 ${first} 条` : `第 ${first} 至 ${last} 条`),
  empty: (after) => `接在第 ${after} 条之后的空消息`,
  acknowledgment: (index) => `截至第 ${index} 条的确认`,
  rejection: "拒绝",
  rejectionAfter: (index) => `对第 ${index} 条之后那条消息的拒绝`,
  snapshot: (index) => `截至第 ${index} 条的快照`,
  request: (op, key) => `请求“${op} ${key}”`,
  result: "执行结果",
  notLeader: "“不是 Leader”的响应",
  commits: (server, index) => `${server} 提交到第 ${index} 条`,
  snapshots: (server, index, first) =>
    `${server} 有了截至第 ${index} 条的快照，日志从第 ${first} 条起保留`,
};

const words = { en, zh };

/** A message of log replication, as part of a sentence. */
export function messagePhrase(message: Json, locale: Locale): string | undefined {
  const fields = fieldsOf(message);
  const { prevLogIndex, matchIndex } = fields;
  const say = words[locale];
  switch (fields.type) {
    case "AppendEntries": {
      const after = Number(prevLogIndex);
      const count = Array.isArray(fields.entries) ? fields.entries.length : 0;
      return count === 0 ? say.empty(after) : say.entries(after + 1, after + count);
    }
    case "AppendEntriesResponse":
      if (fields.success === true) return say.acknowledgment(Number(matchIndex));
      return typeof prevLogIndex === "number" ? say.rejectionAfter(prevLogIndex) : say.rejection;
    case "InstallSnapshot":
      return say.snapshot(Number(fields.lastIncludedIndex));
    case "InstallSnapshotResponse":
      return say.acknowledgment(Number(matchIndex));
    case "ClientRequest": {
      const { op, key } = fieldsOf(fields.operation);
      return say.request(String(op), String(key));
    }
    case "ClientResponse":
      return fields.ok === true ? say.result : say.notLeader;
    default:
      return electionPhrase(message, locale);
  }
}

/** A server's new role, snapshot or commit. */
export function tellState(
  server: string,
  state: Json,
  before: Json | undefined,
  locale: Locale,
): string | undefined {
  const role = tellRole(server, state, before, locale);
  if (role !== undefined) return role;

  const { commitIndex, snapshot, log } = fieldsOf(state);
  const earlier = fieldsOf(before);
  if (Number(snapshot) > Number(earlier.snapshot))
    return words[locale].snapshots(server, Number(snapshot), Number(fieldsOf(log).first));
  if (Number(commitIndex) > Number(earlier.commitIndex))
    return words[locale].commits(server, Number(commitIndex));
  return undefined;
}
