/** One way to break each step of the chain. */
import type { Message } from "@/lib/contract/scene";
import type { Text } from "@/lib/contract/text";
import type { TourFailure } from "@/lib/contract/tour";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { say } from "@/cluster/tools/why/words";
import { applyCommand } from "./files";
import { pictureOf } from "./picture";
import { ApplyRun, type StepId, type Variation } from "./run";
import type { PlaceId } from "./setting";

interface Breakage extends Variation {
  readonly action: Text;
  readonly place: PlaceId;
  readonly note?: Text;
  /** The message that does not get through. */
  readonly lost?: Message;
}

const stopped = say("stopped", "已停止");
const edited = (change: string) => `sed '${change}' web.yaml | kubectl apply -f -`;
/** kubectl prints the same four lines for each object of the file. */
const firstError = "2>&1 | head -4";
const getPods = "kubectl get pods";
const getNode = `${getPods} -o custom-columns=NODE:.spec.nodeName`;

const breakages: Readonly<Record<StepId, Breakage>> = {
  request: {
    action: say("Stop the API server", "停掉 API Server"),
    before: ["fault stop apiserver"],
    look: [],
    place: "api",
    note: stopped,
    lost: { from: "kubectl", to: "api", label: "GET" },
  },
  checks: {
    action: say("Apply as a user without permissions", "换一个没有权限的用户"),
    apply: `${applyCommand} --as=intern ${firstError}`,
    look: [getPods],
    place: "api",
  },
  etcd: {
    action: say("Stop two of etcd's three members", "停掉 etcd 三个成员中的两个"),
    before: ["fault stop etcd-1", "fault stop etcd-2"],
    apply: `${applyCommand} ${firstError}`,
    look: [],
    place: "etcd",
    note: say("no majority", "没有多数派"),
    lost: { from: "api", to: "etcd", label: say("read", "读取") },
  },
  deployment: {
    action: say("Stop the controller manager", "停掉控制器管理器"),
    before: ["fault stop controller-manager"],
    look: ["kubectl get deployments", "kubectl get replicasets,pods"],
    place: "deployments",
    lost: { from: "api", to: "deployments", label: "watch" },
  },
  replicaset: {
    action: say("Give the namespace a quota of zero pods", "把命名空间的 Pod 配额设为 0"),
    before: ["kubectl create quota none --hard=pods=0", "sleep 1"],
    look: [getPods, "kubectl events | grep -o 'Error creating.*' | head -1"],
    place: "replicasets",
    lost: { from: "replicasets", to: "api", label: "create" },
  },
  scheduler: {
    action: say("Stop the scheduler", "停掉调度器"),
    before: ["fault stop scheduler"],
    look: [getPods, getNode],
    place: "scheduler",
    lost: { from: "api", to: "scheduler", label: "watch" },
  },
  kubelet: {
    action: say("Stop the kubelet on n2", "停掉 n2 上的 kubelet"),
    before: ["fault stop n2"],
    look: [getPods, getNode],
    place: "n2",
    note: say("no kubelet", "kubelet 已停止"),
    lost: { from: "api", to: "n2", label: "watch" },
  },
  runtime: {
    action: say("Name an image that does not exist", "写一个不存在的镜像"),
    apply: edited("s/:1.0/:9.9/"),
    look: [getPods],
    place: "n2",
  },
  ready: {
    action: say("Probe the wrong port", "让探针检查错误的端口"),
    apply: edited("s/port: 8080/port: 9090/"),
    look: [getPods, "curl web"],
    place: "n2",
  },
  endpoints: {
    action: say("Misspell the Service's selector", "写错 Service 的选择器"),
    apply: edited("/selector/s/web/wbe/"),
    look: [getPods, "kubectl get endpointslices | grep -v kubernetes", "curl web"],
    place: "slices",
  },
  proxy: {
    action: say("Stop kube-proxy on n1", "停掉 n1 上的 kube-proxy"),
    before: ["fault stop kube-proxy-n1"],
    look: [getPods, "curl web"],
    place: "n1",
    note: say("no rule", "没有规则"),
    lost: { from: "api", to: "n1", label: "watch" },
  },
  packet: {
    action: say(
      "Deny all incoming traffic with a NetworkPolicy",
      "用 NetworkPolicy 拒绝所有入站流量",
    ),
    before: ["kubectl create -f deny-all.yaml"],
    look: [getPods, "curl web"],
    place: "n2",
    lost: { from: "n1", to: "n2", label: "SYN" },
  },
};

/** Runs the tour again on a new cluster, with one step broken. */
export async function failureOf(bundle: ClusterBundle, step: StepId): Promise<TourFailure> {
  const { action, place, note, lost, ...variation } = breakages[step];
  const run = await ApplyRun.of(bundle, variation);
  const { apply, look } = run.printed;
  return {
    action,
    say: action,
    stopsAt: run.stopsAt,
    places: pictureOf(run, { step, place, note }),
    send: lost ? [{ ...lost, lost: true }] : [],
    transcript: variation.look.length > 0 ? apply + look : apply,
  };
}
