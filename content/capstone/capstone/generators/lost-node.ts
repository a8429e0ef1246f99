import type { Pod } from "@reconcile/api";
import {
  Clientset,
  controllerTools as parts,
  Heartbeat,
  InformerFactory,
  NodeLifecycleController,
  TaintEvictionController,
} from "@/cluster/public/generators";
import { ApiServer } from "@/labs/world/apiserver/api-server";
import { ObjectStore } from "@/labs/world/apiserver/object-store";
import { ServerView } from "@/labs/world/apiserver/server-view";
import { node, pod } from "@/labs/world/manifests";
import { drain, generator, sentences, shuffled } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";
import { Simulation } from "@/lib/sim";

const ready = { conditions: [{ type: "Ready", status: "True" as const }] };

interface Workload {
  readonly name: string;
  /** For how many seconds it tolerates an unreachable node. */
  readonly tolerates: number;
}

/** Runs the cluster's controllers against a node that never sends a heartbeat, and returns its pods. */
async function podsAfter(seconds: number, workloads: readonly Workload[]): Promise<Pod[]> {
  const sim = new Simulation({ seed: 1, drain });
  const server = new ApiServer(sim, new ServerView(new ObjectStore()));
  const client = new Clientset({ roundTripper: server.handle, clock: sim.clock, qps: -1 });
  const pods = client.pods("default");
  await client
    .nodes()
    .updateStatus({ ...(await client.nodes().create(node("n1"))), status: ready });
  for (const { name, tolerates } of workloads) {
    const key = "node.kubernetes.io/unreachable";
    const created = await pods.create(
      pod(name, {
        on: "n1",
        tolerations: [{ key, operator: "Exists", tolerationSeconds: tolerates }],
      }),
    );
    await pods.updateStatus({ ...created, status: { phase: "Running", ...ready } });
  }
  // Without a healthy node, the controller would evict nothing.
  sim.spawn("n2", ({ clock }) => new Heartbeat(client, node("n2"), clock).run());
  sim.spawn("controller-manager", (capabilities) => {
    const informers = new InformerFactory(capabilities, parts);
    const context = { clock: capabilities.clock, log: capabilities.log, parts, informers };
    const loops = [
      new NodeLifecycleController(context, client),
      new TaintEvictionController(context, client),
      informers,
    ];
    return { start: async () => void (await Promise.all(loops.map((loop) => loop.run()))) };
  });
  await sim.advance(seconds * 1000);
  return [...(await pods.list({})).items];
}

export default generator({
  title: { en: "The pods of a lost node", zh: "失联节点上的 Pod" },
  section: "lost-node",
  variants: ["ready", "waiting", "one", "both"],
  async draw(random, variant) {
    const [hasty = "", usual = ""] = shuffled(random, ["web", "api", "cache", "search"]);
    const short = 10 * random.int(1, 12);
    const workloads = shuffled(random, [
      { name: hasty, tolerates: short },
      { name: usual, tolerates: 300 },
    ]);
    // These times are at least 15 s from a change. Some lie just after a toleration, which is the common mistake.
    const times = {
      ready: [20, 25, 30, 35],
      waiting: [70, short + 20, short + 30].filter((time) => time >= 70 && time <= short + 30),
      one: [short + 80, 240, 310, 320, 330],
      both: [380, 400, 420, 450],
    }[variant];
    if (times.length === 0) return undefined;
    const seconds = random.pick(times);

    const pods = await podsAfter(seconds, workloads);
    const deleted = pods.filter(({ metadata }) => metadata?.deletionTimestamp);
    const isReady = pods.every(({ status }) =>
      status?.conditions?.some((one) => one.type === "Ready" && one.status === "True"),
    );
    const answer = isReady
      ? "ready"
      : deleted
          .map(({ metadata }) => metadata?.name)
          .sort()
          .join();

    const noticed: Text = isReady
      ? {
          en: "The control plane waits about 50 s before it gives up on a node. Until then, nothing changes.",
          zh: "控制平面要等大约 50 秒才认定节点失联，在那之前一切照旧。",
        }
      : {
          en: "After about 50 s, the node was tainted, and its pods were marked not ready.",
          zh: "大约第 50 秒，节点被打上污点，上面的 Pod 被标记为未就绪。",
        };
    const isDeleted = (name: string) => deleted.some(({ metadata }) => metadata?.name === name);
    const fate = ({ name, tolerates }: Workload): Text =>
      isDeleted(name)
        ? {
            en: `The toleration of \`${name}\` ran out at about 50 + ${tolerates} s.`,
            zh: `\`${name}\` 的容忍时间在大约第 50 + ${tolerates} 秒到期了。`,
          }
        : {
            en: `The toleration of \`${name}\` counts from the taint, so it lasts until about 50 + ${tolerates} s.`,
            zh: `\`${name}\` 的容忍时间从打上污点算起，要到大约第 50 + ${tolerates} 秒才到期。`,
          };

    const option = (names: readonly string[], text: Text) => {
      const wrong = workloads.filter(({ name }) => names.includes(name) !== isDeleted(name));
      const reason = isReady
        ? noticed
        : sentences(
            wrong.length === 0 && noticed,
            ...(wrong.length > 0 ? wrong : workloads).map(fate),
          );
      return { value: names.toSorted().join(), text, reason };
    };

    return {
      given: [
        {
          en: "One node of a healthy cluster loses power just after a heartbeat. The control plane has its default settings.",
          zh: "健康的集群里，一个节点刚发完心跳就断电了。控制平面使用默认设置。",
        },
        {
          caption: { en: "The pods on that node", zh: "该节点上的 Pod" },
          columns: ["Pod", { en: "Tolerates an unreachable node for", zh: "能容忍节点失联多久" }],
          rows: workloads.map(({ name, tolerates }) => [
            `\`${name}\``,
            name === usual
              ? { en: `${tolerates} s (the default)`, zh: `${tolerates} 秒（默认值）` }
              : { en: `${tolerates} s`, zh: `${tolerates} 秒` },
          ]),
        },
      ],
      prompt: {
        en: `What is the state of these pods in the API ${seconds} seconds later?`,
        zh: `${seconds} 秒后，这两个 Pod 在 API 中是什么状态？`,
      },
      answer,
      keepOrder: true,
      options: [
        {
          value: "ready",
          text: { en: "Both are still ready", zh: "两个都还是就绪的" },
          reason: noticed,
        },
        option([], {
          en: "Neither is ready, and neither is terminating",
          zh: "两个都未就绪，但都没有被删除",
        }),
        option([hasty], {
          en: `Only \`${hasty}\` is terminating`,
          zh: `只有 \`${hasty}\` 处于 Terminating`,
        }),
        option([hasty, usual], { en: "Both are terminating", zh: "两个都处于 Terminating" }),
      ],
    };
  },
});
