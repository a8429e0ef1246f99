import type { Cluster } from "@/cluster/kubernetes/cluster";
import { etcdLeader, memberStatus } from "@/cluster/live/live-etcd";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { ExitError } from "../kubectl/errors";
import { alignColumns } from "../kubectl/output";
import type { Tool } from "../tool";

type Subcommand = (cluster: Cluster, print: (line: string) => void) => void;

/** Asks each member on its own machine, so it also shows those that are cut off. As in etcd, RAFT INDEX is the commit index. */
const endpointStatus: Subcommand = (cluster, print) => {
  const header = ["ENDPOINT", "IS LEADER", "RAFT TERM", "RAFT INDEX", "LAST LOG INDEX", "ERRORS"];
  const rows = cluster.etcdMembers.map((name) => {
    const status = memberStatus(cluster, name);
    if (!status) return [name, "-", "-", "-", "-", "connection refused"];
    const { role, currentTerm, commitIndex, lastIndex, leaderId } = status;
    const error = leaderId === null ? "etcdserver: no leader" : "";
    return [name, role === "leader", currentTerm, commitIndex, lastIndex, error].map(String);
  });
  print(alignColumns([header, ...rows]));
};

/** The members that could serve a linearizable read: those that follow the leader, if they are a majority. */
function healthyMembers(cluster: Cluster): string[] {
  const leader = etcdLeader(cluster);
  const following = cluster.etcdMembers.filter(
    (name) => leader !== undefined && memberStatus(cluster, name)?.leaderId === leader,
  );
  return following.length > cluster.etcdMembers.length / 2 ? following : [];
}

const endpointHealth: Subcommand = (cluster, print) => {
  const healthy = healthyMembers(cluster);
  for (const name of cluster.etcdMembers) {
    print(
      healthy.includes(name)
        ? `${name} is healthy: successfully committed proposal`
        : `${name} is unhealthy: failed to commit proposal: context deadline exceeded`,
    );
  }
  if (healthy.length < cluster.etcdMembers.length) throw new ExitError("Error: unhealthy cluster");
};

/** As in etcd, "started" says that a member has joined, and not that it is running. */
const memberList: Subcommand = ({ etcdMembers }, print) =>
  print(
    alignColumns([
      ["STATUS", "NAME", "IS LEARNER"],
      ...etcdMembers.map((name) => ["started", name, "false"]),
    ]),
  );

const subcommands = new Map([
  ["endpoint status", endpointStatus],
  ["endpoint health", endpointHealth],
  ["member list", memberList],
]);

/** These flags ask for what is printed anyway. */
const impliedFlags = / (--cluster|(-w|--write-out)[ =]table)(?= |$)/g;

export const etcdctl: Tool = {
  help: {
    "endpoint status": {
      en: "Show each etcd member's role, term and commit index",
      zh: "查看各个 etcd 成员的角色、任期和提交索引",
    },
    "endpoint health": {
      en: "Show which etcd members can serve requests",
      zh: "查看哪些 etcd 成员能处理请求",
    },
    "member list": { en: "List etcd's members", zh: "列出 etcd 的成员" },
  },
  complete: (before) => [
    ...new Set(
      [...subcommands.keys()]
        .map((name) => name.split(" "))
        .filter((words) => before.every((word, i) => word === words[i]))
        .flatMap((words) => words[before.length] ?? []),
    ),
  ],
  run(args, { live: { cluster }, print }) {
    const subcommand = subcommands.get(` ${args.join(" ")}`.replace(impliedFlags, "").trim());
    const names = [...subcommands.keys()];
    if (!subcommand) {
      throw new ExplainedError({
        en: `only these etcdctl commands are simulated, with no flags except --cluster and -w table: ${names.join(", ")}`,
        zh: `这里只模拟了 etcdctl 的 ${names.join("、")}，参数只支持 --cluster 和 -w table`,
      });
    }
    if (cluster.etcdMembers.length === 1) {
      throw new ExplainedError({
        en: "this cluster's etcd has one member and doesn't run Raft, so etcdctl is not simulated here. It works where etcd has three members, as on the cluster page with up to 10 nodes.",
        zh: "这个集群的 etcd 只有一个成员，不运行 Raft，所以这里没有模拟 etcdctl。etcd 有三个成员时才能使用它，例如集群页面上节点不超过 10 个的集群。",
      });
    }
    subcommand(cluster, print);
  },
};
