/** The steps of the normal run, in words and pictures. */
import type { Pod } from "@reconcile/api";
import type { Message } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import type { TourMoment, TourStep } from "@/lib/contract/tour";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { shownPod } from "../../live/snapshot";
import type { Moment } from "@/cluster/live/causes/facts";
import { say } from "@/cluster/tools/why/words";
import { applyCommand } from "./files";
import { pictureOf } from "./picture";
import { ApplyRun, clientNode, stepIds, type StepId } from "./run";
import type { PlaceId } from "./setting";

interface Description extends Omit<TourMoment, "places" | "time"> {
  readonly label: WrittenText;
  readonly place: PlaceId;
  readonly wrote?: string;
}

/** The text of the lesson names this node. */
const podNode = "n2";

const message = (from: PlaceId, to: PlaceId, label: WrittenText): Message => ({ from, to, label });
/** A component hears of a change, and answers with a write. */
const reacts = (place: PlaceId, verb: string) => [
  message("api", place, "watch"),
  message(place, "api", verb),
];

/** @throws if the run no longer goes as the lesson describes */
export async function normalSteps(bundle: ClusterBundle): Promise<TourStep[]> {
  const variation = { apply: `${applyCommand} -v=6`, look: ["curl web"] };
  const run = await ApplyRun.of(bundle, variation, true);
  if (run.stopsAt) throw new Error(`the normal run has no step "${run.stopsAt}"`);
  const moments = run.moments() as Record<StepId, Moment>;
  const early = stepIds.find(
    (id, at) => at > 0 && moments[id].time < moments[stepIds[at - 1]!].time,
  );
  if (early) throw new Error(`the step "${early}" happens before the one that should cause it`);
  const node = run.object<Pod>("Pod")?.spec?.nodeName;
  if (node !== podNode) throw new Error(`the pod runs on ${node} instead of ${podNode}`);

  const described = describe(run, moments);
  return stepIds.map((id) => {
    const { place, wrote, ...words } = described[id];
    const { time, revision } = moments[id];
    const places = pictureOf(run, { step: id, place, revision, wrote });
    return { id, ...words, places, time: time - run.start };
  });
}

function describe(run: ApplyRun, moments: Record<StepId, Moment>): Record<StepId, Description> {
  const name = (kind: string) => `\`${run.tracked(kind)?.name}\``;
  const podAt = (id: StepId) => run.object<Pod>("Pod", moments[id].revision)!;
  const address = `\`${podAt("runtime").status?.podIP}\``;
  const status = `\`${shownPod(podAt("kubelet")).status}\``;
  const service = `\`${run.serviceAddress}:80\``;
  const endpoint = `\`${run.forwardsTo}\``;
  const { revision } = moments.etcd;
  const failedProbes = (run.tracked("Pod")?.notes ?? [])
    .filter(({ reason }) => reason === "Unhealthy")
    .map(({ message }) => `\`${message}\``);

  const answer = run.session.why.ask({
    about: "object",
    type: "pod",
    name: run.tracked("Pod")!.name,
    namespace: "default",
  });

  /** Finds a step's write in the answer of `why`, which lists only the writes that led to the pod. */
  const explained = (id: StepId) => {
    const steps = answer.refusal ? [] : answer.explanation.steps;
    const step = steps.find(({ wrote }) => wrote?.version === moments[id].revision);
    if (!step) throw new Error(`the step "${id}" is not among the causes of the pod`);
    return { say: step.text, details: step.details };
  };

  return {
    request: {
      label: "kubectl",
      place: "kubectl",
      send: [message("kubectl", "api", "POST")],
      say: say("kubectl sent the Deployment.", "kubectl 发出了 Deployment。"),
      transcript: run.printed.apply,
    },
    checks: {
      label: say("API server", "API Server"),
      place: "api",
      say: say("The request passed every check.", "请求通过了所有检查。"),
    },
    etcd: {
      label: "etcd",
      place: "etcd",
      wrote: "Deployment",
      send: [message("api", "etcd", say("write", "写入"))],
      say: say(
        `etcd stored the Deployment ${name("Deployment")} as revision ${revision}.`,
        `etcd 保存了 Deployment ${name("Deployment")}，修订版本是 ${revision}。`,
      ),
    },
    deployment: {
      label: say("Deployment controller", "Deployment 控制器"),
      place: "deployments",
      wrote: "ReplicaSet",
      send: reacts("deployments", "create"),
      ...explained("deployment"),
    },
    replicaset: {
      label: say("ReplicaSet controller", "ReplicaSet 控制器"),
      place: "replicasets",
      wrote: "Pod",
      send: reacts("replicasets", "create"),
      ...explained("replicaset"),
    },
    scheduler: {
      label: say("Scheduler", "调度器"),
      place: "scheduler",
      wrote: "Pod",
      send: reacts("scheduler", "bind"),
      ...explained("scheduler"),
    },
    kubelet: {
      label: "kubelet",
      place: podNode,
      wrote: "Pod",
      send: reacts(podNode, "status"),
      say: say(
        `The kubelet on ${podNode} reported the pod as ${status}.`,
        `${podNode} 上的 kubelet 上报 Pod 的状态为 ${status}。`,
      ),
    },
    runtime: {
      label: say("Container runtime", "容器运行时"),
      place: podNode,
      wrote: "Pod",
      send: [message(podNode, "api", "status")],
      say: say(
        `The container was running, and the pod had the IP address ${address}.`,
        `容器已经运行，Pod 得到了 IP 地址 ${address}。`,
      ),
    },
    ready: {
      label: say("Readiness", "就绪检查"),
      place: podNode,
      wrote: "Pod",
      send: [message(podNode, "api", "status")],
      say: say(
        "The probe succeeded, and the kubelet reported the pod as ready.",
        "探针检查成功，kubelet 上报 Pod 已就绪。",
      ),
      details: failedProbes.map((text) => say(`Before that: ${text}`, `在此之前：${text}`)),
    },
    endpoints: {
      label: say("EndpointSlice controller", "EndpointSlice 控制器"),
      place: "slices",
      wrote: "EndpointSlice",
      send: reacts("slices", "update"),
      say: say(
        `The controller marked ${address} as ready in the EndpointSlice ${name("EndpointSlice")}.`,
        `控制器在 EndpointSlice ${name("EndpointSlice")} 里把 ${address} 标记为就绪。`,
      ),
    },
    proxy: {
      label: "kube-proxy",
      place: clientNode,
      send: [message("api", clientNode, "watch")],
      say: say(
        `kube-proxy on ${clientNode} wrote a rule that forwards ${service} to ${endpoint}.`,
        `${clientNode} 上的 kube-proxy 写入了一条规则：把 ${service} 转发到 ${endpoint}。`,
      ),
    },
    packet: {
      label: say("First packet", "第一个数据包"),
      place: podNode,
      send: [{ ...message(clientNode, podNode, "SYN"), tone: "ok" }],
      say: say(
        `A client on ${clientNode} called the Service, and the pod answered.`,
        `${clientNode} 上的客户端访问 Service，Pod 作出了响应。`,
      ),
      transcript: run.printed.look,
    },
  };
}
