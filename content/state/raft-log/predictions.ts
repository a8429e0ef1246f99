import { emptyLogs, figureEight, Logs, put } from "@/labs/raft-log/public/predictions";
import type { AppendEntries } from "@reconcile/api";

/** The leader crashes after one follower has stored the write, and before it has answered. */
export function crashBeforeAnswer(): string[] {
  const logs = new Logs({ logs: emptyLogs });
  logs.elect("n1");
  logs.request("n1", put("1"));
  logs.settle();
  logs.sim.partition(["n1"], ["n3"]);
  logs.request("n1", put("2"));
  logs.hop();
  logs.sim.process("n1").crash();
  logs.elect("n2");
  const write = `put x=2: ${logs.response === undefined ? "timeout" : "done"}`;
  logs.request("n2", { op: "get", key: "x" });
  logs.settle();
  return [write, `get x:   ${logs.response?.ok ? logs.response.value : "timeout"}`];
}

/** A follower with five entries receives entries 2 and 3 again. */
export function lateMessage(): string[] {
  const logs = new Logs({ logs: { n1: [1, 1, 1, 1, 1], n2: [1, 1, 1, 1, 1] } });
  const follower = logs.server("n2");
  const late: AppendEntries = {
    type: "AppendEntries",
    term: 1,
    leaderId: "n1",
    prevLogIndex: 1,
    prevLogTerm: 1,
    entries: logs.server("n1").log.slice(2, 3),
    leaderCommit: 0,
  };
  follower.onMessage("n1", late);
  return [
    `received: ${late.entries.map(({ index }) => index).join(" ")}`,
    `entries in the log: ${follower.log.lastIndex}`,
  ];
}

export async function majorityOfCopies(): Promise<string[]> {
  const { before, after, winner } = await figureEight.outcome({ copied: "old" });
  return [
    `t2 is on: ${before.join(" ")}`,
    `n1 crashes; leader: ${winner}`,
    `t2: ${after.length === 0 ? "overwritten" : "kept"}`,
  ];
}
