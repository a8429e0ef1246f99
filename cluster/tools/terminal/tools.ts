import { podNameLabel } from "@/labs/kubelet/solution/pod_config";
import { integer } from "../kubectl/command";
import { ExplainedError } from "@/cluster/basics/explained-error";
import { duration } from "@/cluster/basics/duration";
import { alignColumns } from "../kubectl/output";
import { faultKinds } from "@/cluster/live/faults";
import { floodWorkers } from "@/cluster/live/flood";
import type { LiveCluster } from "@/cluster/live/live-cluster";
import { etcdLeader } from "@/cluster/live/live-etcd";
import { ssh } from "../ssh/ssh";
import type { Tool, ToolContext } from "../tool";
import { curl } from "./curl";
import { etcdctl } from "./etcdctl";

function oneOf<T extends string>(word: string | undefined, choices: readonly T[]): T {
  const found = choices.find((one) => one === word);
  if (found) return found;
  const list = choices.slice(0, 20).join(", ") + (choices.length > 20 ? ", …" : "");
  throw new ExplainedError({
    en: `${word ? `"${word}" is not` : "expected"} one of: ${list}`,
    zh: `${word ? `无法识别“${word}”` : "缺少参数"}。可选值：${list}`,
  });
}

const nodesOf = ({ cluster }: LiveCluster) => [...cluster.machines.keys()];
const actions = ["kill", ...faultKinds, "heal"] as const;

/** `etcd-leader` is the member that leads when the command runs. */
function faultTarget(word: string | undefined, { faults, cluster }: LiveCluster): string {
  if (word !== "etcd-leader") return oneOf(word, faults.targets);
  const leader = cluster.etcdMembers.length === 1 ? "etcd" : etcdLeader(cluster);
  if (leader) return leader;
  throw new ExplainedError({
    en: 'etcd has no leader right now. Run "etcdctl endpoint status" to see its members.',
    zh: "etcd 现在没有 Leader。运行 etcdctl endpoint status 可以查看各个成员。",
  });
}

function fault([word, target, amount]: readonly string[], { live, origin }: ToolContext): void {
  const { faults } = live;
  const kind = oneOf(word, actions);
  if (kind === "heal") {
    const isMachine = target !== undefined && live.machines.names.includes(target);
    const healed = target && [
      target,
      ...(isMachine ? [] : faults.processesOf(faultTarget(target, live))),
    ];
    faults.heal(
      (one) => (!healed || healed.includes(one.target)) && (!amount || one.kind === amount),
    );
  } else if (kind === "kill") {
    faults.kill(faultTarget(target, live));
  } else if (kind === "slow-disk") {
    faults.begin({ kind, target: "etcd" }, 0, origin);
  } else if (kind === "flood") {
    faults.begin(
      { kind, target: "apiserver" },
      target ? Math.max(1, integer(target)) : floodWorkers,
      origin,
    );
  } else {
    faults.begin(
      {
        kind,
        target: kind === "power-off" ? oneOf(target, nodesOf(live)) : faultTarget(target, live),
      },
      integer(amount ?? "60"),
      origin,
    );
  }
}

/** The terminal's commands other than kubectl. */
export const tools: Readonly<Record<string, Tool>> = {
  curl,
  sleep: {
    help: {
      DURATION: { en: "Skip ahead in virtual time: 30s, 5m", zh: "快进虚拟时间，如 30s、5m" },
    },
    run: ([time = ""], { skip }) =>
      skip(/^\d*\.\d+s?$/.test(time) ? parseFloat(time) * 1_000 : duration(time)),
  },
  fault: {
    help: {
      "kill PROCESS": {
        en: "Crash a process; it restarts by itself",
        zh: "让进程崩溃，随后它会自动重启",
      },
      "stop PROCESS": { en: "Stop a process and keep it down", zh: "停止进程，且不再自动重启" },
      "cut PROCESS": { en: "Cut a process off the network", zh: "切断进程的网络" },
      "cut etcd-leader": {
        en: 'Cut off etcd\'s current leader; "etcd" means all members',
        zh: "切断 etcd 当前 Leader 的网络；写 etcd 则表示全部成员",
      },
      "power-off NODE": {
        en: "Turn off a node and its containers",
        zh: "给节点断电，容器随之消失",
      },
      "slow-disk": { en: "Slow down etcd's disk", zh: "让 etcd 的磁盘变慢" },
      "skew PROCESS [SECONDS]": { en: "Move a process's clock", zh: "拨动进程的时钟" },
      "flood [USERS]": {
        en: "Flood the API server with slow requests",
        zh: "用大量慢请求冲击 API Server",
      },
      "heal [PROCESS [FAULT]]": { en: "End all faults, or only some", zh: "解除全部或部分故障" },
    },
    complete: ([kind], live) =>
      !kind
        ? actions
        : kind === "power-off"
          ? nodesOf(live)
          : [...live.faults.targets, "etcd-leader"],
    run(args, context) {
      fault(args, context);
      context.noteChange();
    },
  },
  journal: {
    help: {
      PROCESS: {
        en: "Show a component's log and console.log",
        zh: "查看组件的日志和 console.log 输出",
      },
    },
    complete: (_before, { faults }) => faults.targets,
    run([name], { live: { faults, recorder }, print }) {
      // A student's operator has a journal, but is none of the cluster's own processes.
      const hasJournal = name !== undefined && recorder.journals.has(name);
      const processes = faults.processesOf(hasJournal ? name : oneOf(name, faults.targets));
      const lines = processes.flatMap((process) =>
        (recorder.journals.get(process) ?? []).map(({ time, text }) => ({
          time,
          text: processes.length > 1 ? `${process}: ${text}` : text,
        })),
      );
      for (const { time, text } of lines.sort((a, b) => a.time - b.time))
        print(`[${(time / 1000).toFixed(3).padStart(9)}] ${text}`);
    },
  },
  crictl: {
    help: {
      "ps [NODE]": { en: "List the containers that really run", zh: "列出节点上实际在运行的容器" },
    },
    complete: (before, live) => (before.length === 0 ? ["ps"] : nodesOf(live)),
    async run([verb, only], { live, print }) {
      if (verb !== "ps" || only?.startsWith("-")) {
        throw new ExplainedError({
          en: 'this terminal only has "crictl ps [NODE]". For more, run: ssh MACHINE crictl …',
          zh: "这个终端只支持 crictl ps [NODE]。其他用法请运行 ssh MACHINE crictl …",
        });
      }
      const rows = [["NODE", "NAME", "ATTEMPT", "POD"]];
      for (const node of only ? [oneOf(only, nodesOf(live))] : nodesOf(live)) {
        for (const { metadata, labels } of await live.cluster.machines
          .get(node)!
          .runtime.listContainers({ state: "CONTAINER_RUNNING" }))
          rows.push([node, metadata.name, String(metadata.attempt), labels[podNameLabel] ?? ""]);
      }
      print(alignColumns(rows));
    },
  },
  etcdctl,
  ssh,
  clear: {
    help: { "": { en: "Clear the screen", zh: "清屏" } },
    run: (_args, { write }) => write("\x1b[2J\x1b[3J\x1b[H"),
  },
};
