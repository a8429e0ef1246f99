/** Draws the node's state. */
import type { Item, Tone } from "@/lib/contract/scene";
import { shownPod } from "@/cluster/live/snapshot";
import { shortenId } from "@/cluster/session/demonstration/probe";
import { say } from "@/cluster/tools/why/words";
import type { Stop } from "../protocol";
import { podNode } from "./manifest";
import type { NodeContainer, NodeState } from "./node-state";

type PlaceState = NonNullable<Stop["places"][string]>;

const podTones = { ready: "ok", failing: "fail", ending: "faded", starting: undefined } as const;
const containerTones: Record<NodeContainer["state"], Tone | undefined> = {
  created: undefined,
  running: "ok",
  exited: "fail",
};

export function drawNode(node: NodeState): Stop["places"] {
  return {
    api: drawStatus(node),
    kubelet: node.isKubeletRunning ? {} : { tone: "fail", note: say("down", "已停止") },
    pod: drawPod(node),
    disk: drawDisk(node),
    proxy: drawRule(node),
  };
}

function drawStatus({ pod }: NodeState): PlaceState {
  if (!pod) return {};
  const { status, state } = shownPod(pod);
  const label = state === "ready" ? "Ready" : status;
  return { items: [{ id: "status", label, tone: podTones[state] }] };
}

function drawPod(node: NodeState): PlaceState {
  const { address, container, netns, disk, isMounted, restarts } = node;
  const items: Item[] = [];
  if (address) items.push({ label: `IP ${address}`, from: "cni" });
  // The runtime keeps a stopped sandbox's containers for a moment.
  if (container && netns) {
    const { id, state } = container;
    items.push({ id, label: `nginx ${shortenId(id)}`, tone: containerTones[state], from: "cri" });
  }
  if (isMounted)
    items.push({ id: "mount", label: say(`volume ${disk!.id}`, `卷 ${disk!.id}`), from: "disk" });
  const note = restarts > 0 ? say(`restarts: ${restarts}`, `已重启 ${restarts} 次`) : undefined;
  return { items, note };
}

function drawDisk({ disk }: NodeState): PlaceState {
  if (!disk) return {};
  const { id, format, files, isAttached } = disk;
  const names = [...files.keys()].map((path): Item => ({ label: path.slice(1), from: "pod" }));
  const attached = say(`${id} on ${podNode}`, `${id}，挂接在 ${podNode}`);
  const detached = say(`${id}, detached`, `${id}，未挂接`);
  return {
    items: format ? [{ label: format, from: "csi" }, ...names] : names,
    note: isAttached ? attached : detached,
  };
}

function drawRule({ rule, serviceAddress, forwardsTo, address }: NodeState): PlaceState {
  if (!rule) return {};
  const label = `${serviceAddress} → ${forwardsTo ?? rule.verdict}`;
  if (!forwardsTo) return { items: [{ id: "rule", label, tone: "fail" }] };
  if (forwardsTo === address) return { items: [{ id: "rule", label, tone: "ok" }] };
  // A rule outlives its pod until kube-proxy's next sync.
  const stale = say(`${label} (no pod)`, `${label}（无 Pod）`);
  return { items: [{ id: "rule", label: stale, tone: "warn" }] };
}
