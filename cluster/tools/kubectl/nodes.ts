import {
  getControllerOf,
  isNotFound,
  isTooManyRequests,
  type Node,
  type Pod,
  type Taint,
} from "@reconcile/api";
import { isMirrorPod } from "@/labs/kubelet/solution/static_pods";
import { ignoreNotFound } from "@/cluster/basics/objects/objects";
import { hasEnded } from "@/cluster/basics/objects/pod-state";
import { messageOf } from "@/lib/contract/message-of";
import { splitChanges } from "./change";
import { integer, type Commands, type Invocation } from "./command";
import { taintText } from "./describe/pods";
import { targetOf, targets, type Target } from "./targets";
import { poll, untilGone } from "./waiting";
import { dryRunOf, dryRunSuffix, patch } from "./writes";

async function cordon(call: Invocation, unschedulable: boolean): Promise<Target<Node>[]> {
  const nodes = await targets<Node>(call, [
    "nodes",
    ...call.args.map((arg) => arg.replace(/^.*\//, "")),
  ]);
  for (const node of nodes) {
    const isDone = (node.object.spec?.unschedulable ?? false) === unschedulable;
    if (!isDone) await patch(call, node, { spec: { unschedulable: unschedulable || null } });
    call.print(
      `${node.label} ${isDone ? "already " : ""}${unschedulable ? "" : "un"}cordoned${dryRunSuffix(call)}`,
    );
  }
  return nodes;
}

const namesOf = (pods: readonly Target[]) =>
  pods.map(({ namespace, name }) => `${namespace}/${name}`).join(", ");

function deleteOptionsOf(call: Invocation): object | undefined {
  const gracePeriodSeconds = integer(call.flag("grace-period") ?? "-1");
  const options = {
    ...(gracePeriodSeconds >= 0 && { gracePeriodSeconds }),
    ...(dryRunOf(call) === "server" && { dryRun: ["All"] }),
  };
  return Object.keys(options).length > 0 ? options : undefined;
}

/** Unlike an eviction, a deletion ignores PodDisruptionBudgets. */
async function deletePod(call: Invocation, pod: Target<Pod>): Promise<void> {
  await call.api.send("DELETE", pod.path, { body: deleteOptionsOf(call) }).catch(ignoreNotFound);
  if (dryRunOf(call) === "server") return;
  await untilGone(call, pod);
  call.print(`${pod.label} deleted`);
}

async function evict(call: Invocation, pod: Target<Pod>): Promise<void> {
  const { name, namespace, path } = pod;
  const attempt = async () => {
    call.print(`evicting pod ${namespace}/${name}${dryRunSuffix(call)}`);
    try {
      await call.api.send("POST", `${path}/eviction`, {
        body: {
          apiVersion: "policy/v1",
          kind: "Eviction",
          metadata: { name, namespace },
          deleteOptions: deleteOptionsOf(call),
        },
      });
      return true;
    } catch (error) {
      if (isNotFound(error)) return true;
      if (!isTooManyRequests(error)) throw error;
      call.print(
        `error when evicting pods/"${name}" -n "${namespace}" (will retry after 5s): ${messageOf(error)}`,
      );
      return false;
    }
  };
  await poll(call, attempt, { period: 5_000 });
  if (dryRunOf(call) === "server") return;
  await untilGone(call, pod);
  call.print(`${pod.label} evicted`);
}

function withChange(
  nodeName: string,
  taints: readonly Taint[],
  change: string,
  mayOverwrite: boolean,
): Taint[] {
  // A change is `KEY[=VALUE][:EFFECT]`. A final `-` removes the taint.
  const [, key, value, effect, removes] =
    /^([^=:]+?)(?:=([^:]*))?(?::(\w+))?(-)?$/.exec(change) ?? [];
  if (!key || (!effect && !removes)) {
    throw new Error(
      `invalid taint spec: ${change}, expected KEY[=VALUE]:NoSchedule|PreferNoSchedule|NoExecute`,
    );
  }
  if (effect && !["NoSchedule", "PreferNoSchedule", "NoExecute"].includes(effect)) {
    throw new Error(
      `invalid taint effect: ${effect}, unsupported taint effect\nSee 'kubectl taint -h' for help and examples`,
    );
  }

  const others = taints.filter((taint) => taint.key !== key || (effect && taint.effect !== effect));
  const exists = others.length < taints.length;
  if (removes && !exists)
    throw new Error(`taint "${taintText({ key, effect } as Taint)}" not found`);
  if (!removes && exists && !mayOverwrite) {
    throw new Error(
      `node ${nodeName} already has ${key} taint(s) with same effect(s) and --overwrite is false`,
    );
  }
  return removes ? others : [{ key, value, effect: effect as Taint["effect"] }, ...others];
}

export const nodeCommands: Commands = {
  cordon: {
    summary: { en: "Keep new pods off a node", zh: "禁止向节点调度新的 Pod" },
    usage: "NODE",
    flags: "selector|l= dry-run",
    run: async (call) => void (await cordon(call, true)),
  },
  uncordon: {
    summary: { en: "Allow new pods on a node again", zh: "恢复向节点调度" },
    usage: "NODE",
    flags: "selector|l= dry-run",
    run: async (call) => void (await cordon(call, false)),
  },
  drain: {
    summary: { en: "Cordon a node and evict its pods", zh: "封锁节点并驱逐其上的 Pod" },
    usage: "NODE",
    flags:
      "selector|l= dry-run force ignore-daemonsets delete-emptydir-data timeout= disable-eviction grace-period= pod-selector=",
    async run(call) {
      const resource = await call.api.resource("pods");
      for (const node of await cordon(call, true)) {
        const all = (
          await call.api.list<Pod>("/api/v1/pods", {
            fieldSelector: `spec.nodeName=${node.name}`,
            labelSelector: call.flag("pod-selector"),
          })
        ).flatMap((pod) => (isMirrorPod(pod) ? [] : targetOf(resource, pod)));
        const daemonSetPods = all.filter(
          ({ object }) => !hasEnded(object) && getControllerOf(object)?.kind === "DaemonSet",
        );
        const pods = all.filter((pod) => !daemonSetPods.includes(pod));
        if (daemonSetPods.length > 0 && !call.has("ignore-daemonsets")) {
          throw new Error(
            `cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore): ${namesOf(daemonSetPods)}`,
          );
        }
        const requireFlagFor = (
          flag: string,
          description: string,
          applies: (pod: Pod) => unknown,
        ) => {
          const names = namesOf(pods.filter(({ object }) => !hasEnded(object) && applies(object)));
          if (names && !call.has(flag)) {
            throw new Error(
              `cannot delete Pods ${description} (use --${flag} to override): ${names}`,
            );
          }
        };
        requireFlagFor("force", "that declare no controller", (pod) => !getControllerOf(pod));
        requireFlagFor("delete-emptydir-data", "with local storage", ({ spec }) =>
          spec?.volumes?.some(({ emptyDir }) => emptyDir),
        );
        if (daemonSetPods.length > 0)
          call.warn(`Warning: ignoring DaemonSet-managed Pods: ${namesOf(daemonSetPods)}`);
        const remove = call.has("disable-eviction") ? deletePod : evict;
        if (dryRunOf(call) === "client") {
          for (const { namespace, name } of pods)
            call.print(`evicting pod ${namespace}/${name}${dryRunSuffix(call)}`);
        } else {
          await Promise.all(pods.map((pod) => remove(call, pod)));
        }
        call.print(`${node.label} drained${dryRunSuffix(call)}`);
      }
    },
  },
  taint: {
    summary: { en: "Add or remove a node's taints", zh: "添加或删除节点的污点" },
    usage: "node NAME KEY[=VALUE]:EFFECT[-]",
    flags: "selector|l= all overwrite",
    async run(call) {
      const [names, changes] = splitChanges(call, /[=:]|-$/);
      if (changes.length === 0) throw new Error("at least one taint update is required");
      const verbs = changes.map((one) => (one.endsWith("-") ? "untainted" : "tainted"));
      const verb = call.has("overwrite") || new Set(verbs).size > 1 ? "modified" : verbs[0];

      for (const node of await targets<Node>(call, names)) {
        if (node.resource.kind !== "Node") {
          throw new Error(
            `invalid resource type ${node.resource.name}, only node types are supported`,
          );
        }
        const taints = changes.reduce(
          (all, change) => withChange(node.name, all, change, call.has("overwrite")),
          node.object.spec?.taints ?? [],
        );
        await patch(call, node, { spec: { taints } });
        call.print(`${node.label} ${verb}`);
      }
    },
  },
};
