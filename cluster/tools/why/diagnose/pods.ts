/** Why a pod is not running and ready. */
import type { ContainerStatus, Pod } from "@reconcile/api";
import { isReady } from "@/cluster/basics/objects/pod-state";
import { containerOf } from "@/cluster/kubernetes/node/kubelet/containers";
import type { Item } from "../archive";
import type { Causes, Draft, Story } from "../story";
import { groupedBy, say, verbatim } from "../words";
import { containerTrouble, earlierRestart } from "./containers";
import { faultsAt } from "./control-plane";
import { deletionTrouble } from "./deletion";
import { memoryShortage } from "./memory";
import { noCause } from "./no-cause";
import { nodeTrouble, notEvicted } from "./nodes";
import { unscheduled } from "./scheduling";
import { claimsTrouble } from "./storage";

/** Explains a pod in which some containers have finished, while the others keep running. */
function lingering(story: Story, pod: Item<Pod>, finished: readonly ContainerStatus[]): Draft {
  const running = pod.object.status!.containerStatuses!.filter((one) => !finished.includes(one));
  const [done, left] = [finished, running].map((all) => all.map(({ name }) => name).join(", "));
  const label = story.label(pod.of);
  const text = say(
    `In ${label}, ${done} has finished, but ${left} is still running. A pod completes only when all its \`containers\` have exited.`,
    `${label} 里的 ${done} 已经结束，但 ${left} 还在运行。只有 \`containers\` 里的容器全部退出，Pod 才算完成。`,
  );
  const because = running.map(({ name }) => story.field(pod, `.spec.containers[${name}]`));
  return story.finding(text, { of: pod.of, because, topic: "jobs" });
}

export function podTrouble(story: Story, pod: Item<Pod>): Draft | undefined {
  const { of, object } = pod;
  const { spec, status } = object;
  if (object.metadata?.deletionTimestamp) return deletionTrouble(story, pod);
  if (status?.phase === "Succeeded") return undefined;
  if (!spec?.nodeName) return unscheduled(story, pod);
  const shortage = memoryShortage(story, pod);
  if (shortage) return shortage;
  const label = story.label(of);
  const notRunning = (because: Causes) =>
    story.finding(say(`${label} is not serving.`, `${label} 没有在提供服务。`), {
      of,
      because,
      topic: "podStatus",
    });
  const node = nodeTrouble(story, spec.nodeName);
  if (
    node &&
    !story.get("nodes", "", spec.nodeName) &&
    story.value(of.versions[0], ".spec.nodeName")
  )
    return notRunning([story.link(node, [story.field(pod, ".spec.nodeName")])]);
  if (node)
    return story.finding(
      say(
        `${label} is on node ${spec.nodeName}, which does not respond.`,
        `${label} 所在的节点 ${spec.nodeName} 没有响应。`,
      ),
      { of, because: [node, notEvicted(story, pod)], topic: "lostNode" },
    );
  if (isReady(object)) return earlierRestart(story, pod);
  const claims = claimsTrouble(story, pod);
  if (claims.length > 0) return notRunning(claims);
  // The kubelet stops the sidecars of a pod whose containers have all ended.
  const hasExited = status?.containerStatuses?.every(({ state }) => state?.terminated);
  const init = status?.initContainerStatuses?.find(
    (one) => !hasExited && !one.ready && one.state?.terminated?.exitCode !== 0,
  );
  const statuses = status?.containerStatuses ?? [];
  const finished = statuses.filter(
    ({ state }) => spec.restartPolicy !== "Always" && state?.terminated?.exitCode === 0,
  );
  const unready = init ?? statuses.find((one) => !one.ready && !finished.includes(one));
  if (!unready && finished.length > 0)
    return finished.length < statuses.length ? lingering(story, pod, finished) : undefined;
  const container = unready && containerOf(object, unready.name);
  const field = `.spec.${init ? "initContainers" : "containers"}[${unready?.name}]`;
  if (container) return containerTrouble(story, { pod, container, status: unready, field });
  if (status?.message) return notRunning([story.finding(verbatim(status.message))]);
  if (spec.readinessGates?.length) return notRunning([story.field(pod, ".spec.readinessGates")]);
  return notRunning([noCause(story, pod)]);
}

/** Explains one pod for each different way in which these pods look unwell. */
export function podsTrouble(story: Story, pods: readonly Item<Pod>[]): Draft[] {
  const faults = faultsAt(story, story.moment.time);
  const isCutOff = (node = "") => faults.some(({ target }) => target === node);
  const unwell = pods.filter(
    ({ object }) =>
      !isReady(object) || isCutOff(object.spec?.nodeName) || object.metadata?.deletionTimestamp,
  );
  const looks = ({ object: { metadata, spec, status } }: Item<Pod>) =>
    `${!!metadata?.deletionTimestamp} ${!!spec?.nodeName} ${status?.phase} ${metadata?.ownerReferences?.[0]?.uid}`;
  return [...groupedBy(unwell, looks).values()]
    .slice(0, 3)
    .flatMap(([first]) => podTrouble(story, first!) ?? []);
}
