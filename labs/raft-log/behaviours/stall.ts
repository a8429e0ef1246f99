/** Says why a cluster has not settled long after its last fault. */
import type { Text } from "@/lib/contract/text";
import type { Server } from "../solution/server";
import { tellUnanswered } from "./client-story";
import type { Cluster, Wrong } from "./cluster";

/**
 * How far the cluster had come a while before the run ended. A client that keeps retrying always
 * has an entry in flight, so only older entries show that a server is stuck.
 */
export interface Overdue {
  readonly committed: number;
  /** The last index of the leader's log. */
  readonly appended: number;
}

/** Names the first step from the leader's log to the client's result that did not happen. */
export function explainStall(cluster: Cluster, overdue: Overdue): Wrong {
  const ofServers =
    findUncommitted(cluster, overdue.appended) ??
    findStuckServer(cluster.running, overdue.committed);
  const ofClient = ofServers ? undefined : findUnanswered(cluster);

  const { en, zh } = ofServers ?? ofClient ?? unsettled;
  const what = { en: `Long after the last fault, ${en}`, zh: `所有故障早已恢复，${zh}` };
  // The states of servers that have caught up would only push the client's story off the screen.
  return ofClient ? { what } : { what, actual: describeServers(cluster.running) };
}

function describeServers(servers: readonly Server[]): string[] {
  return servers.map(
    ({ name, role, log, commitIndex, lastApplied }) =>
      `${name}, ${role}: lastIndex ${log.lastIndex}, commitIndex ${commitIndex}, lastApplied ${lastApplied}`,
  );
}

const unsettled: Text = {
  en: "the servers should all have stored, committed and applied the same entries. The servers",
  zh: "各服务器存储、提交和应用的条目应当相同。各服务器的状态",
};

function findStuckServer(servers: readonly Server[], committed: number): Text | undefined {
  const stuck = servers.find(({ lastApplied }) => lastApplied < committed);
  if (!stuck) return undefined;

  const { name, log, commitIndex, lastApplied } = stuck;
  if (lastApplied + 1 < log.firstIndex) {
    return {
      en: `${name}'s lastApplied is ${lastApplied}, but a snapshot has replaced its log up to entry ${log.firstIndex - 1}. So it can never apply the entries in between. The servers`,
      zh: `${name} 的 lastApplied 是 ${lastApplied}，而它的日志直到第 ${log.firstIndex - 1} 条都已被快照取代，中间的条目再也无法应用。各服务器的状态`,
    };
  }
  if (commitIndex >= committed) {
    return {
      en: `${name} has committed entry ${commitIndex}, but has applied only up to entry ${lastApplied}. \`applyCommitted\` should apply every committed entry. The servers`,
      zh: `${name} 已提交到第 ${commitIndex} 条，却只应用到第 ${lastApplied} 条。\`applyCommitted\` 应当应用每个已提交的条目。各服务器的状态`,
    };
  }

  const leader = servers.find(({ role }) => role === "leader");
  const matchIndex = leader?.progress.get(name)?.matchIndex ?? 0;
  const isAnnounced = leader !== undefined && leader.commitIndex >= committed;
  if (isAnnounced && matchIndex >= committed && log.lastIndex >= committed) {
    return {
      en: `${name} has acknowledged entry ${committed}, and every heartbeat says that it is committed. But ${name}'s commitIndex stays at ${commitIndex}. \`handleAppendEntries\` should raise it. The servers`,
      zh: `${name} 已确认第 ${committed} 条，每次心跳也都说它已提交，但 ${name} 的 commitIndex 一直是 ${commitIndex}。\`handleAppendEntries\` 应当推进它。各服务器的状态`,
    };
  }
  return {
    en: `${name} has not caught up with entry ${committed}, which is committed. Its log ends at entry ${log.lastIndex}, and the leader's matchIndex for it is ${matchIndex}. The servers`,
    zh: `${name} 仍没有追上已提交的第 ${committed} 条。它的日志止于第 ${log.lastIndex} 条，Leader 为它记录的 matchIndex 是 ${matchIndex}。各服务器的状态`,
  };
}

function findUncommitted(cluster: Cluster, appended: number): Text | undefined {
  const leader = cluster.leader();
  if (!leader || leader.commitIndex >= appended) return undefined;

  const { name, progress, commitIndex } = leader;
  const indexes = [...progress].map(([server, { matchIndex }]) => `${server}: ${matchIndex}`);
  const copies = [...progress.values()].filter(({ matchIndex }) => matchIndex >= appended).length;
  if (copies > progress.size / 2) {
    return {
      en: `the leader ${name} knows that a majority has entry ${appended}, but its commitIndex stays at ${commitIndex}. It calls \`maybeCommit\` whenever \`maybeUpdate\` returns true. The matchIndex values are ${indexes.join(", ")}. The servers`,
      zh: `Leader ${name} 已知多数服务器都有第 ${appended} 条，它的 commitIndex 却一直是 ${commitIndex}。每当 \`maybeUpdate\` 返回 true，它都会调用 \`maybeCommit\`。各 matchIndex 为 ${indexes.join("、")}。各服务器的状态`,
    };
  }
  return {
    en: `the leader ${name} has not committed entry ${appended}, because it has not recorded a majority for it. The matchIndex values are ${indexes.join(", ")}. The servers`,
    zh: `Leader ${name} 仍没有提交第 ${appended} 条，因为按它的记录，这一条还不在多数服务器上。各 matchIndex 为 ${indexes.join("、")}。各服务器的状态`,
  };
}

function findUnanswered({ sim, history }: Cluster): Text | undefined {
  const operation = history.operations().find(({ end }) => end === undefined);
  if (!operation) return undefined;

  sim.narrate((events) => tellUnanswered(events, operation, sim.now));
  return {
    en: `${operation.client} is still waiting for a result, although the servers have caught up. A request gets its result when the entry that \`propose\` appends for it is applied and answered. A retry needs an entry and an answer too.`,
    zh: `各服务器都已追平，${operation.client} 却还在等待结果。\`propose\` 为请求追加的条目被应用并答复之后，请求才有结果，重试的请求也一样。`,
  };
}
