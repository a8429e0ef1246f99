import type { EndpointSlice } from "@reconcile/api";
import { age, at, name } from "../../printers/columns";
import { defineKind } from "../kind";

export const endpointSlices = defineKind<EndpointSlice>({
  group: "discovery.k8s.io",
  kind: "EndpointSlice",
  resource: "endpointslices",

  columns: [
    name,
    at("AddressType", ".addressType"),
    at("Ports", ".ports[*].port", "<unset>"),
    at("Endpoints", ".endpoints[*].addresses[*]", "<unset>"),
    age,
  ],
});
