/** Draws the cluster from what a run had stored at some moment. */
import type { Pod } from "@reconcile/api";
import type { Item, PlaceState, Tone } from "@/lib/contract/scene";
import type { WrittenText } from "@/lib/contract/text";
import { shownPod } from "../../live/snapshot";
import { say } from "@/cluster/tools/why/words";
import { clientNode, stepIds, type ApplyRun, type StepId } from "./run";
import type { PlaceId } from "./setting";

const kinds = ["Deployment", "Service", "ReplicaSet", "Pod", "EndpointSlice"];
const gates: readonly WrittenText[] = [
  say("authentication", "认证"),
  say("authorization", "授权"),
  say("admission", "准入控制"),
  say("validation", "校验"),
];

export type FullState = Exclude<PlaceState, readonly Item[]>;

export interface View {
  /** The step that is shown. In a broken run, it is the one that did not happen. */
  readonly step: StepId;
  /** The place to highlight. */
  readonly place: PlaceId;
  /** etcd's revision in the normal run. A broken run is drawn as it ended. */
  readonly revision?: number;
  /** The kind of the object that the step wrote. */
  readonly wrote?: string | undefined;
  /** Replaces the highlighted place's note. */
  readonly note?: WrittenText | undefined;
}

export function pictureOf(run: ApplyRun, view: View): Record<PlaceId, FullState> {
  const { step, place, revision, wrote, note } = view;
  const isBroken = revision === undefined;
  const happened = (id: StepId) => stepIds.indexOf(id) < stepIds.indexOf(step) + (isBroken ? 0 : 1);
  const pod = run.object<Pod>("Pod", revision);

  const stored = kinds
    .filter((kind) => run.object(kind, revision))
    .map((kind): Item => {
      const tone = kind === wrote ? "new" : undefined;
      return { label: kind, tone, from: "api" };
    });
  const nodeState = (name: string) => {
    if (pod?.spec?.nodeName === name && happened("kubelet")) {
      const { status, state } = shownPod(pod);
      const tone = ({ ready: "ok", failing: "fail" } as Record<string, Tone>)[state];
      const label = state === "ready" ? "Ready" : status;
      return { items: [{ id: "Pod", label, tone, from: "etcd" }], note: pod.status?.podIP };
    }
    if (name === clientNode && happened("proxy") && run.forwardsTo)
      return { note: `web → ${run.forwardsTo.split(":")[0]}` };
    const verdict = run.tracked("Pod")?.decision?.verdicts.find((one) => one.node === name);
    return step === "scheduler" && !isBroken && verdict?.plugin
      ? { tone: "faded" as const, note: say("rejected", "被排除") }
      : {};
  };
  const states = {
    kubectl: {},
    deployments: {},
    replicasets: {},
    scheduler: {},
    slices: {},
    api: { items: gatesAt(step, isBroken) },
    etcd: { items: stored },
    n1: nodeState("n1"),
    n2: nodeState("n2"),
    n3: nodeState("n3"),
  };
  const highlight = { tone: isBroken ? "fail" : "new", ...(note && { note }) } as const;
  return { ...states, [place]: { ...states[place], ...highlight } };
}

/** The API server's checks are drawn while the request is inside it. A broken run ends at kubectl's GET, which meets only the first two. */
function gatesAt(step: StepId, isBroken: boolean): Item[] {
  const normal: Partial<Record<StepId, readonly Tone[]>> = { checks: ["ok", "ok", "ok", "ok"] };
  const broken: typeof normal = { checks: ["ok", "fail"], etcd: ["ok", "ok"] };
  const tones = (isBroken ? broken : normal)[step] ?? [];
  return gates.map((label, index) => ({ label, tone: tones[index] ?? "faded" }));
}
