import type { Node } from "@reconcile/api";
import { age, at, computed, name, wide } from "../../printers/columns";
import { joined } from "../../printers/format";
import { nodeStatusText } from "../../printers/status";
import { defineKind } from "../kind";

export const nodes = defineKind<Node>({
  kind: "Node",
  resource: "nodes",
  namespaced: false,
  subresources: ["status"],
  shortNames: ["no"],
  keepsStatusOnCreate: true,

  columns: [
    name,
    computed("Status", nodeStatusText),
    computed<Node>("Roles", ({ metadata }) =>
      joined(
        Object.keys(metadata?.labels ?? {}).flatMap(
          (key) => key.split("node-role.kubernetes.io/")[1] ?? [],
        ),
      ),
    ),
    age,
    at("Version", ".status.nodeInfo.kubeletVersion", "v1.36.0"),
    ...wide(at("Internal-IP", '.status.addresses[?(@.type=="InternalIP")].address')),
  ],
});
