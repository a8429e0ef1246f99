import { isValidLabelValue, type Node } from "@reconcile/api";
import { age, at, computed, name, wide } from "@/cluster/basics/printers/columns";
import { joined } from "@/cluster/basics/printers/format";
import { select } from "@/cluster/basics/printers/jsonpath";
import { nodeStatusText } from "@/cluster/basics/printers/status";
import { defineKind, noGeneration } from "../kind";
import { taintEffects } from "../pod-spec/scheduling";
import { validator } from "../validation/field";
import { isQualifiedName } from "../validation/formats";
import { canonicalize } from "../validation/quantities";

function statusText(node: Node): string {
  const text = nodeStatusText(node);
  return node.status?.conditions?.some(({ type }) => type === "Ready")
    ? text
    : text.replace("NotReady", "Unknown");
}

const roles = ({ metadata }: Node): string =>
  joined(
    Object.keys(metadata?.labels ?? {})
      .flatMap((key) => /^node-role\.kubernetes\.io\/(.+)/.exec(key)?.[1] ?? [])
      .sort(),
  );

const systemInfo = (title: string, field: string) =>
  computed(title, (node) => String(select(node, `.status.nodeInfo.${field}`)[0] || "<unknown>"));

export const nodes = defineKind<Node>({
  kind: "Node",
  resource: "nodes",
  namespaced: false,
  subresources: ["status"],
  keepsStatusOnCreate: true,
  shortNames: ["no"],
  desiredState: noGeneration,
  applyDefaults(node) {
    node.spec ??= {};
    const status = (node.status ??= {});
    if (status.capacity) status.allocatable ??= { ...status.capacity };
    canonicalize(status.capacity);
    canonicalize(status.allocatable);
  },
  validate: validator<Node>((node) => {
    const seen = new Set<string>();
    // Upstream reports taints under metadata.
    for (const taint of node.child("metadata.taints", node.value!.spec?.taints).items()) {
      const { key, effect } = taint.value!;
      taint.at("key").check(isQualifiedName);
      taint.at("value").check(isValidLabelValue);
      if (taint.at("effect").require()) taint.at("effect").oneOf(taintEffects);
      if (seen.has(`${key}:${effect}`)) taint.duplicate();
      seen.add(`${key}:${effect}`);
    }
  }),
  validateUpdate: validator<Node>((node, { spec: old }) => {
    const spec = node.at("spec");
    if (old?.podCIDR && spec.value?.podCIDR !== old.podCIDR) {
      spec
        .child("podCIDRs")
        .forbidden('node updates may not change podCIDR except from "" to valid');
    }
    if (old?.providerID && spec.value?.providerID !== old.providerID) {
      spec
        .at("providerID")
        .forbidden('node updates may not change providerID except from "" to valid');
    }
  }),
  selectableFields: { "spec.unschedulable": ({ spec }) => spec?.unschedulable ?? false },
  columns: [
    name,
    computed("Status", statusText),
    computed("Roles", roles),
    age,
    at("Version", ".status.nodeInfo.kubeletVersion", ""),
    ...wide(
      at("Internal-IP", '.status.addresses[?(@.type=="InternalIP")].address'),
      at("External-IP", '.status.addresses[?(@.type=="ExternalIP")].address'),
      systemInfo("OS-Image", "osImage"),
      systemInfo("Kernel-Version", "kernelVersion"),
      systemInfo("Container-Runtime", "containerRuntimeVersion"),
    ),
  ],
});
