import type { KubernetesObject } from "@reconcile/api";
import { defineKind } from "../kind";

export const ipAddresses = defineKind<KubernetesObject>({
  group: "networking.k8s.io",
  kind: "IPAddress",
  resource: "ipaddresses",
  namespaced: false,
  shortNames: ["ip"],
});
