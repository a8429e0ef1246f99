// @browserOnlyImports
import type { ComponentType } from "react";
import type { FigureProps } from "@/lib/ui/figure/props";
import type { TraceLens } from "@/lib/ui/trace-viewer/lens";

/** What a lab draws. Each part is loaded when it is first looked at. */
export interface View {
  /** The figure that a lesson shows with `<Figure name="…">`. */
  readonly figure?: () => Promise<{ readonly default: ComponentType<FigureProps> }>;
  /** Whether the figure takes the page's width in a lesson. Such a figure arranges itself with `FigureLayout`. */
  readonly wide?: boolean;
  /** How the traces of the lab with this id are read. */
  readonly lens?: () => Promise<{ readonly default: TraceLens }>;
}

/** The one list of what labs draw, one entry a name. The content check reads it as text: keep the form. */
export const views: Readonly<Record<string, View>> = {
  "access-control": { figure: () => import("./rbac/view/figure.client"), wide: true },
  "admission-chain": {
    figure: () => import("./admission-chain/view/figure.client"),
    wide: true,
    lens: () => import("./admission-chain/view/lens"),
  },
  "app-cluster": {
    figure: () => import("./app-cluster/view/figure.client"),
    wide: true,
    lens: () => import("./app-cluster/view/lens"),
  },
  "cluster-autoscaler": {
    figure: () => import("./cluster-autoscaler/view/figure.client"),
    wide: true,
    lens: () => import("./cluster-autoscaler/view/lens"),
  },
  cni: {
    figure: () => import("./cni/view/figure.client"),
    wide: true,
    lens: () => import("./cni/view/lens"),
  },
  "config-resolver": {
    figure: () => import("./config-resolver/view/figure.client"),
    wide: true,
    lens: () => import("./config-resolver/view/lens"),
  },
  "contributor-bot": {
    figure: () => import("./contributor-bot/view/figure.client"),
    wide: true,
    lens: () => import("./contributor-bot/view/lens"),
  },
  crd: {
    figure: () => import("./crd/view/figure.client"),
    wide: true,
    lens: () => import("./crd/view/lens"),
  },
  cri: {
    figure: () => import("./cri/view/figure.client"),
    wide: true,
    lens: () => import("./cri/view/lens"),
  },
  "cri-exec": { lens: () => import("./cri/view/lens") },
  csi: {
    figure: () => import("./csi/view/figure.client"),
    wide: true,
    lens: () => import("./csi/view/lens"),
  },
  dns: { lens: () => import("./dns/view/lens") },
  "fair-queuing": {
    figure: () => import("./fair-queuing/view/figure.client"),
    wide: true,
    lens: () => import("./fair-queuing/view/lens"),
  },
  "gateway-api": { lens: () => import("./gateway-api/view/lens") },
  gpus: { lens: () => import("./gpus/view/lens") },
  "handler-chain": {
    figure: () => import("./handler-chain/view/figure.client"),
    wide: true,
    lens: () => import("./handler-chain/view/lens"),
  },
  helm: {
    figure: () => import("./helm/view/figure.client"),
    wide: true,
    lens: () => import("./helm/view/lens"),
  },
  hpa: {
    figure: () => import("./hpa/view/figure.client"),
    wide: true,
    lens: () => import("./hpa/view/lens"),
  },
  informer: {
    figure: () => import("./informer/view/figure.client"),
    wide: true,
    lens: () => import("./informer/view/lens"),
  },
  "informer-in-cluster": { figure: () => import("@/cluster/ui/figure/figure.client"), wide: true },
  jobs: { lens: () => import("./jobs/view/lens") },
  "kube-proxy": {
    figure: () => import("./kube-proxy/view/figure.client"),
    wide: true,
    lens: () => import("./kube-proxy/view/lens"),
  },
  kubelet: {
    figure: () => import("./kubelet/view/figure.client"),
    wide: true,
    lens: () => import("./kubelet/view/lens"),
  },
  "large-cluster": {
    figure: () => import("./large-cluster/view/figure.client"),
    wide: true,
    lens: () => import("./large-cluster/view/lens"),
  },
  "leader-lease": {
    figure: () => import("./leader-lease/view/figure.client"),
    wide: true,
    lens: () => import("./leader-lease/view/lens"),
  },
  metering: {
    figure: () => import("./metering/view/figure.client"),
    wide: true,
    lens: () => import("./metering/view/lens"),
  },
  "mvcc-store": {
    figure: () => import("./mvcc-store/view/figure.client"),
    wide: true,
    lens: () => import("./mvcc-store/view/lens"),
  },
  "network-policy": { lens: () => import("./network-policy/view/lens") },
  "node-health": { lens: () => import("./node-health/view/lens") },
  operator: {
    figure: () => import("./operator/view/figure.client"),
    wide: true,
    lens: () => import("./operator/view/lens"),
  },
  ownership: { lens: () => import("./ownership/view/lens") },
  "pod-doctor": {
    figure: () => import("./pod-doctor/view/figure.client"),
    wide: true,
    lens: () => import("./pod-doctor/view/lens"),
  },
  preemption: {
    figure: () => import("./preemption/view/figure.client"),
    wide: true,
    lens: () => import("./preemption/view/lens"),
  },
  "question-triage": {
    figure: () => import("./question-triage/view/figure.client"),
    wide: true,
    lens: () => import("./question-triage/view/lens"),
  },
  "raft-election": {
    figure: () => import("./raft-election/view/figure.client"),
    wide: true,
    lens: () => import("./raft-election/view/lens"),
  },
  "raft-log": {
    figure: () => import("./raft-log/view/figure.client"),
    wide: true,
    lens: () => import("./raft-log/view/lens"),
  },
  rbac: { lens: () => import("./rbac/view/lens") },
  "reconcile-loop": {
    figure: () => import("./reconcile-loop/view/figure.client"),
    lens: () => import("./reconcile-loop/view/lens"),
  },
  "rest-client": {
    figure: () => import("./rest-client/view/figure.client"),
    wide: true,
    lens: () => import("./rest-client/view/lens"),
  },
  resync: {
    figure: () => import("./resync/view/figure.client"),
    wide: true,
    lens: () => import("./informer/view/lens"),
  },
  "rolling-update": {
    figure: () => import("./rolling-update/view/figure.client"),
    wide: true,
    lens: () => import("./rolling-update/view/lens"),
  },
  "runtime-adapter": {
    figure: () => import("./runtime-adapter/view/figure.client"),
    wide: true,
    lens: () => import("./runtime-adapter/view/lens"),
  },
  scheduler: {
    figure: () => import("./scheduler/view/figure.client"),
    wide: true,
    lens: () => import("./scheduler/view/lens"),
  },
  "scheduling-framework": {
    figure: () => import("./scheduling-framework/view/figure.client"),
    wide: true,
    lens: () => import("./scheduling-framework/view/lens"),
  },
  "scheduling-queue": {
    figure: () => import("./scheduling-queue/view/figure.client"),
    wide: true,
    lens: () => import("./scheduling-queue/view/lens"),
  },
  "server-side-apply": { lens: () => import("./server-side-apply/view/lens") },
  statefulsets: { lens: () => import("./statefulsets/view/lens") },
  "watch-cache": {
    figure: () => import("./watch-cache/view/figure.client"),
    wide: true,
    lens: () => import("./watch-cache/view/lens"),
  },
  workqueue: {
    figure: () => import("./workqueue/view/figure.client"),
    wide: true,
    lens: () => import("./workqueue/view/lens"),
  },
  "zk-recipes": {
    figure: () => import("./zk-recipes/view/figure.client"),
    wide: true,
    lens: () => import("./zk-recipes/view/lens"),
  },
};

/** The lens of a lab's traces. */
export async function lensOf(lab: string): Promise<TraceLens> {
  const load = Object.hasOwn(views, lab) ? views[lab]?.lens : undefined;
  return (await (load?.() ?? import("./world/view/lens"))).default;
}
