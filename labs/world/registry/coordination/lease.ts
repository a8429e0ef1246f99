import type { Lease } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const leases = defineKind<Lease>({
  group: "coordination.k8s.io",
  kind: "Lease",
  resource: "leases",
  allowUnconditionalUpdate: false,
  columns: [name, at("Holder", ".spec.holderIdentity", ""), age],
});
