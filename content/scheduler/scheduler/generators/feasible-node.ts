import { decide } from "@/labs/scheduler/public/generators";
import { node, pod } from "@/labs/world/manifests";
import { generator, sentences, shuffled, type Random } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const capacity = 8;
const teams = ["data", "ml"];

interface Wish {
  readonly cpu: number;
  readonly disk: string;
  /** The value of the `team` taint that it tolerates. */
  readonly team: string;
}

interface Machine {
  readonly name: string;
  readonly requested: number;
  /** In percent. The scheduler never gets it. */
  readonly usage: number;
  readonly disk: string;
  readonly team: string | undefined;
}

/** A node that suits the pod, except for the flaw. */
function drawMachine(random: Random, name: string, wish: Wish, flaw: string): Machine {
  const room = capacity - wish.cpu;
  const other = (values: string[], value: string) => values.find((each) => each !== value)!;
  return {
    name,
    requested: flaw === "full" ? random.int(room + 1, capacity) : random.int(1, room),
    usage: 5 * (flaw === "full" ? random.int(1, 8) : random.int(3, 19)),
    disk: flaw === "label" ? other(["ssd", "hdd"], wish.disk) : wish.disk,
    team: flaw === "taint" ? other(teams, wish.team) : random.pick([undefined, wish.team]),
  };
}

function refusal(plugin: string, { name, requested, disk, team }: Machine, wish: Wish): Text {
  if (plugin === "TaintToleration") {
    return {
      en: `The pod does not tolerate \`team=${team}\`.`,
      zh: `Pod 不容忍污点 \`team=${team}\`。`,
    };
  }
  if (plugin === "NodeAffinity") {
    return {
      en: `${name} has \`disk=${disk}\`, which does not match the pod's selector.`,
      zh: `${name} 的标签是 \`disk=${disk}\`，和 Pod 的选择器不匹配。`,
    };
  }
  return {
    en: `Its pods request ${requested} CPUs, and ${wish.cpu} more would exceed ${capacity}. The low usage plays no part.`,
    zh: `已有的 Pod 请求了 ${requested} 个 CPU，再加 ${wish.cpu} 个就超过了 ${capacity}。实际用量再低也没用。`,
  };
}

export default generator({
  title: { en: "Which node passes the filters", zh: "哪个节点能通过过滤" },
  section: "node",
  variants: ["fits", "fits", "fits", "fits", "full"],
  draw(random, variant) {
    const wish = {
      cpu: random.int(2, 4),
      disk: random.pick(["ssd", "hdd"]),
      team: random.pick(teams),
    };
    const machines = shuffled(random, [variant, "full", "taint", "label"]).map((flaw, i) =>
      drawMachine(random, `n${i + 1}`, wish, flaw),
    );
    const { rows, chosen } = decide(
      machines.map(({ name, disk, team }) =>
        node(name, {
          cpu: `${capacity}`,
          labels: { disk },
          taints: team ? [`team=${team}:NoSchedule`] : [],
        }),
      ),
      machines.map(({ name, requested }) => pod(`on-${name}`, { on: name, cpu: `${requested}` })),
      pod("web", {
        cpu: `${wish.cpu}`,
        tolerations: [{ key: "team", operator: "Equal", value: wish.team }],
        spec: { nodeSelector: { disk: wish.disk } },
      }),
    );

    const reasonFor = (machine: Machine): Text => {
      const verdicts = rows.find((row) => row.node === machine.name)?.verdicts ?? [];
      const refused = verdicts.find(({ reasons }) => reasons.length > 0);
      if (refused) return refusal(refused.plugin, machine, wish);
      const free = capacity - machine.requested;
      return sentences(
        {
          en: `It has the label, and ${free} CPUs that no pod has requested.`,
          zh: `它的标签匹配，还有 ${free} 个 CPU 没被请求。`,
        },
        machine.team
          ? { en: "The pod tolerates its taint.", zh: "Pod 也能容忍它的污点。" }
          : {
              en: "A toleration does not tie the pod to tainted nodes.",
              zh: "容忍并不要求 Pod 非去有污点的节点不可。",
            },
        machine.usage >= 60 && {
          en: `The scheduler does not look at its usage of ${machine.usage}%.`,
          zh: `${machine.usage}% 的实际用量，调度器并不看。`,
        },
      );
    };

    return {
      given: [
        {
          en: `A new pod requests ${wish.cpu} CPUs. It has a \`nodeSelector\` for \`disk=${wish.disk}\`, and tolerates the taint \`team=${wish.team}\`.`,
          zh: `一个新 Pod 请求 ${wish.cpu} 个 CPU，\`nodeSelector\` 是 \`disk=${wish.disk}\`，并且容忍污点 \`team=${wish.team}\`。`,
        },
        {
          caption: {
            en: `Nodes with ${capacity} allocatable CPUs each`,
            zh: `每个节点可分配 ${capacity} 个 CPU`,
          },
          columns: [
            { en: "Node", zh: "节点" },
            { en: "CPUs requested", zh: "已请求 CPU" },
            { en: "CPU usage", zh: "CPU 用量" },
            { en: "disk label", zh: "disk 标签" },
            { en: "NoSchedule taint", zh: "NoSchedule 污点" },
          ],
          rows: machines.map(({ name, requested, usage, disk, team }) => [
            name,
            `${requested}`,
            `${usage}%`,
            disk,
            team ? `team=${team}` : { en: "none", zh: "无" },
          ]),
        },
      ],
      prompt: { en: "Which node does the pod get?", zh: "这个 Pod 会被调度到哪个节点？" },
      answer: chosen ?? "pending",
      keepOrder: true,
      options: [
        ...machines.map((machine) => ({ value: machine.name, reason: reasonFor(machine) })),
        {
          value: "pending",
          text: { en: "None: it stays Pending", zh: "都不行，一直 Pending" },
          reason: chosen
            ? { en: `${chosen} passes every filter.`, zh: `${chosen} 通过了所有过滤插件。` }
            : { en: "A filter refuses each of the nodes.", zh: "每个节点都被某个过滤插件拒绝了。" },
        },
      ],
    };
  },
});
