import type { Service } from "@reconcile/api";
import { services as base } from "../../apiserver/resources/strategies";
import { age, at, computed, name, wide } from "../../printers/columns";
import { joined, pairsOf } from "../../printers/format";
import { defineKind } from "../kind";

export const services = defineKind<Service>({
  ...base,
  kind: "Service",
  resource: "services",
  shortNames: ["svc"],
  categories: ["all"],
  applyDefaults({ spec }) {
    if (spec === undefined) return;
    spec.type ??= "ClusterIP";
    spec.sessionAffinity ??= "None";
    for (const port of spec.ports ?? []) {
      port.protocol ??= "TCP";
      port.targetPort ||= port.port;
    }
  },

  columns: [
    name,
    at("Type", ".spec.type"),
    at("Cluster-IP", ".spec.clusterIP"),
    computed<Service>("External-IP", ({ spec }) =>
      spec?.type === "LoadBalancer"
        ? "<pending>"
        : (spec?.externalName ?? joined(spec?.externalIPs)),
    ),
    computed<Service>("Port(s)", ({ spec }) =>
      joined(
        spec?.ports?.map(
          ({ port, nodePort, protocol }) => `${port}${nodePort ? `:${nodePort}` : ""}/${protocol}`,
        ),
      ),
    ),
    age,
    ...wide(computed<Service>("Selector", ({ spec }) => joined(pairsOf(spec?.selector)))),
  ],
});
