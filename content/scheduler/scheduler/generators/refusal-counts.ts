import { decide } from "@/labs/scheduler/public/generators";
import { node, pod } from "@/labs/world/manifests";
import { generator, offerCombinations } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

interface Resources {
  readonly cpu: number;
  /** In Gi. */
  readonly memory: number;
}

interface Machine extends Resources {
  readonly effect: string | undefined;
}

/** For each node, returns the reasons of each of the reference's filters that would refuse it. */
function listRefusals(machines: readonly Machine[], request: Resources): (readonly string[])[][] {
  const quantities = ({ cpu, memory }: Resources) => ({ cpu: `${cpu}`, memory: `${memory}Gi` });
  const nodes = machines.map((machine, index) =>
    node(`n${index + 1}`, {
      ...quantities(machine),
      taints: machine.effect ? [`team=data:${machine.effect}`] : [],
    }),
  );
  const { rows } = decide(nodes, [], pod("web", quantities(request)));
  return rows.map(({ verdicts }) =>
    verdicts.map(({ reasons }) => reasons).filter(({ length }) => length > 0),
  );
}

function countReasons(reasons: readonly string[]): number[] {
  return ["taint", "cpu", "memory"].map(
    (word) => reasons.filter((reason) => reason.includes(word)).length,
  );
}

function describe([taint, cpu, memory]: readonly number[]): Text {
  return {
    en: `Taint: ${taint}, CPU: ${cpu}, memory: ${memory}`,
    zh: `污点 ${taint}，CPU ${cpu}，内存 ${memory}`,
  };
}

export default generator({
  title: { en: "The numbers in a FailedScheduling event", zh: "FailedScheduling 事件里的数字" },
  section: "message",
  draw(random) {
    const request = { cpu: random.int(3, 6), memory: random.int(4, 12) };
    const machines = Array.from({ length: random.int(4, 9) }, (): Machine => ({
      cpu: request.cpu + random.int(-2, 1),
      memory: request.memory + random.int(-3, 2),
      effect: random.pick([undefined, undefined, "NoSchedule", "NoExecute", "PreferNoSchedule"]),
    }));
    const refusals = listRefusals(machines, request);
    if (refusals.some(({ length }) => length === 0)) return undefined;

    const reported = (all: typeof refusals) => countReasons(all.flatMap(([first = []]) => first));
    const allHard = machines.map((each) => ({ ...each, effect: each.effect && "NoSchedule" }));
    const larger = { cpu: request.cpu + 1, memory: request.memory + 1 };

    const choices = offerCombinations(
      random,
      describe,
      [
        reported(refusals),
        {
          en: "A node with a `NoSchedule` or `NoExecute` taint reports only that. Each other node reports every resource that it lacks.",
          zh: "带 `NoSchedule` 或 `NoExecute` 污点的节点只报告污点。其余节点缺几种资源就报告几种。",
        },
      ],
      [
        [
          countReasons(refusals.flat(2)),
          {
            en: "That counts every problem of every node. The first filter that refuses a node ends its check.",
            zh: "这是把每个节点的所有问题都算上了。一旦有过滤插件拒绝，对这个节点的检查就结束了。",
          },
        ],
        [
          countReasons(refusals.flatMap((each) => each.flat().slice(0, 1))),
          {
            en: "That counts one reason for each node. The filter for resources reports every shortage.",
            zh: "这是每个节点只算一个原因。检查资源的插件会报告所有不足的资源。",
          },
        ],
        [
          reported(listRefusals(allHard, request)),
          {
            en: "That lets `PreferNoSchedule` refuse a node. It only lowers the node's score.",
            zh: "这是认为 `PreferNoSchedule` 会排除节点。它只会降低节点的得分。",
          },
        ],
        [
          reported(listRefusals(machines, larger)),
          {
            en: "That counts an exact fit as a shortage. A pod may request all that is left.",
            zh: "这是把恰好够用也算作不足。Pod 可以请求剩余的全部资源。",
          },
        ],
      ],
    );
    if (!choices) return undefined;

    return {
      given: [
        {
          en: `A pod without tolerations requests ${request.cpu} CPUs and ${request.memory}Gi of memory, and stays Pending. The filter for taints runs before the one for resources.`,
          zh: `一个没有任何容忍的 Pod 请求 ${request.cpu} 个 CPU 和 ${request.memory}Gi 内存，一直处于 Pending。检查污点的过滤插件排在检查资源的前面。`,
        },
        {
          caption: {
            en: "All nodes, with the resources that no pod has requested",
            zh: "全部节点，以及尚未被请求的资源",
          },
          columns: [
            { en: "Node", zh: "节点" },
            { en: "Taint", zh: "污点" },
            "CPU",
            { en: "Memory", zh: "内存" },
          ],
          rows: machines.map(({ effect, cpu, memory }, index) => [
            `n${index + 1}`,
            effect ?? { en: "none", zh: "无" },
            `${cpu}`,
            `${memory}Gi`,
          ]),
        },
      ],
      prompt: {
        en: "How often does the `FailedScheduling` event count each reason?",
        zh: "`FailedScheduling` 事件里，每种原因的计数是多少？",
      },
      ...choices,
    };
  },
});
