import type { Deployment, ReplicaSet } from "@reconcile/api";
import { availableOf, sizeOf } from "@/labs/rolling-update/solution/objects";
import {
  reconcileNewReplicaSet,
  reconcileOldReplicaSets,
} from "@/labs/rolling-update/solution/rolling";
import { nextStep } from "@/labs/rolling-update/solution/sync";
import { generator, type DraftOption } from "@/lib/contract/generator";
import type { Text } from "@/lib/contract/text";

const set = (name: string, replicas: number, available: number): ReplicaSet => ({
  metadata: { name },
  spec: { selector: {}, replicas },
  status: { replicas, availableReplicas: available },
});

interface Sizes {
  readonly old: number;
  readonly fresh: number;
  /** The number of new pods that are available. All old ones are. */
  readonly ready: number;
}

/** Runs one sync of the reference controller. */
function sync(deployment: Deployment, { old, fresh, ready }: Sizes): Sizes {
  const step = nextStep(deployment, set("new", fresh, ready), [set("old", old, old)], old);
  const written = step.action === "create" ? [] : step.replicaSets;
  const size = (name: string) => written.find((one) => one.metadata?.name === name)?.spec?.replicas;
  return { old: size("old") ?? old, fresh: size("new") ?? fresh, ready };
}

export default generator({
  title: { en: "A rolling update's next step", zh: "滚动更新的下一步" },
  section: "limits",
  variants: ["up", "up", "down", "down", "wait"],
  draw(random, variant) {
    const replicas = random.int(6, 10);
    const maxSurge = random.int(1, 3);
    const maxUnavailable = random.int(0, 2);
    const rollingUpdate = { maxSurge, maxUnavailable };
    const deployment: Deployment = {
      spec: { selector: {}, template: {}, replicas, strategy: { rollingUpdate } },
    };
    const ceiling = replicas + maxSurge;
    const floor = replicas - maxUnavailable;

    // The rollout runs for a while, and its pods become available at random.
    let now: Sizes = { old: replicas, fresh: 0, ready: 0 };
    for (let steps = random.int(2, 8); steps > 0; steps--) {
      now = sync(deployment, now);
      if (random.int(0, 1) === 0) now = { ...now, ready: random.int(now.ready, now.fresh) };
    }
    const { old, fresh, ready } = now;
    const next = sync(deployment, now);
    const outcome = next.fresh > fresh ? "up" : next.old < old ? "down" : "wait";
    if (outcome !== variant || old < 2 || ready === fresh || fresh >= replicas - 1)
      return undefined;

    const oldSets = [set("old", old, old)];
    const oldAfter = (available: number) =>
      availableOf(reconcileOldReplicaSets(deployment, set("new", fresh, available), oldSets)[0]!);
    // The lesson does not say which comes first when both ReplicaSets could be scaled.
    if (outcome === "up" && oldAfter(ready) < old) return undefined;
    // A student who counts only available pods against the ceiling sees more room.
    const roomier = reconcileNewReplicaSet(deployment, set("new", ready, ready), oldSets);
    const tooMany = Math.min(sizeOf(roomier) + fresh - ready, replicas);

    const up = (size: number): DraftOption => ({
      value: `new ${size}`,
      text: {
        en: `It scales the new ReplicaSet up to ${size}`,
        zh: `把新 ReplicaSet 扩到 ${size}`,
      },
      reason:
        size === next.fresh
          ? {
              en: `The ceiling is ${replicas} + ${maxSurge} = ${ceiling} pods, and the ReplicaSets ask for only ${old + fresh}. It uses all the room that is left.`,
              zh: `上限是 ${replicas} + ${maxSurge} = ${ceiling} 个，两个 ReplicaSet 合计才 ${old + fresh} 个，剩下的名额一次用完。`,
            }
          : {
              en: `That makes ${old + size} pods, above the ceiling of ${ceiling}. Pods count here even if they are not available yet.`,
              zh: `这样共有 ${old + size} 个 Pod，超过了上限 ${ceiling}。还不可用的 Pod 也占名额。`,
            },
    });

    const down = (size: number): DraftOption => ({
      value: `old ${size}`,
      text: {
        en: `It scales the old ReplicaSet down to ${size}`,
        zh: `把旧 ReplicaSet 缩到 ${size}`,
      },
      reason:
        size === next.old
          ? {
              en: `The floor is ${replicas} − ${maxUnavailable} = ${floor} available pods, and there are ${old + ready}. It removes old pods down to the floor.`,
              zh: `下限是 ${replicas} − ${maxUnavailable} = ${floor} 个可用，现在有 ${old + ready} 个，可以把旧 Pod 减到刚好碰到下限。`,
            }
          : {
              en: `That leaves ${size + ready} available, below the floor of ${floor}. New pods count here only when they are available.`,
              zh: `这样只剩 ${size + ready} 个可用，低于下限 ${floor}。新 Pod 要等可用了才算数。`,
            },
    });

    const waiting: Text = {
      up: {
        en: `It need not wait while the ${old + fresh} pods are below the ceiling of ${ceiling}.`,
        zh: `现在共 ${old + fresh} 个 Pod，还没到上限 ${ceiling}，不必等。`,
      },
      down: {
        en: `It need not wait while the ${old + ready} available pods are above the floor of ${floor}.`,
        zh: `现在有 ${old + ready} 个可用，高于下限 ${floor}，不必等。`,
      },
      wait: {
        en: `The ${old + fresh} pods are at the ceiling, and the ${old + ready} available ones at the floor.`,
        zh: `总数 ${old + fresh} 已到上限，可用数 ${old + ready} 已到下限。`,
      },
    }[outcome];

    // Each direction has two options, so that their number gives nothing away.
    const ups = new Set([Math.max(next.fresh, fresh + 1), tooMany, replicas]);
    const downs = new Set([Math.min(next.old, old - 1), oldAfter(fresh), 0]);
    const options = [
      ...[...ups]
        .filter((size) => size > fresh)
        .slice(0, 2)
        .map(up),
      ...[...downs]
        .filter((size) => size < old)
        .slice(0, 2)
        .map(down),
      {
        value: "wait",
        text: { en: "It waits for a new pod to become available", zh: "等待新 Pod 变为可用" },
        reason: waiting,
      },
    ];
    if (options.length < 5) return undefined;

    return {
      given: [
        {
          en: `A Deployment with \`replicas: ${replicas}\`, \`maxSurge: ${maxSurge}\` and \`maxUnavailable: ${maxUnavailable}\` is in the middle of a rollout.`,
          zh: `一个 Deployment 正在滚动更新，它的配置是 \`replicas: ${replicas}\`、\`maxSurge: ${maxSurge}\`、\`maxUnavailable: ${maxUnavailable}\`。`,
        },
        {
          caption: { en: "Its ReplicaSets", zh: "它的 ReplicaSet" },
          columns: ["ReplicaSet", { en: "Pods", zh: "Pod 数" }, { en: "Available", zh: "可用" }],
          rows: [
            [{ en: "Old", zh: "旧" }, `${old}`, `${old}`],
            [{ en: "New", zh: "新" }, `${fresh}`, `${ready}`],
          ],
        },
      ],
      prompt: {
        en: "What does the Deployment controller do next?",
        zh: "Deployment 控制器下一步做什么？",
      },
      answer: { up: `new ${next.fresh}`, down: `old ${next.old}`, wait: "wait" }[outcome],
      options,
    };
  },
});
