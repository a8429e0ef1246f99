/** Parts of manifests and expected conditions that several conformance cases share. */
import { group, object } from "./cluster";

export const healthy = "Accepted Programmed ResolvedRefs";
export const served = "Accepted ResolvedRefs";
export const closedBy = (reason: string) =>
  `Accepted Programmed=False/Invalid ResolvedRefs=False/${reason}`;
export const https = (ref: object, more: object = {}) => ({
  name: "https",
  protocol: "HTTPS",
  port: 443,
  tls: { certificateRefs: [ref] },
  ...more,
});
export const onListeners = (...names: string[]) => ({
  parentRefs: names.map((sectionName) => ({ name: "edge", sectionName })),
});
export const headers = (values: Record<string, string>) => ({
  headers: Object.entries(values).map(([name, value]) => ({ name, value })),
});

export const grant = (key: string, from: object, to: object) =>
  object("ReferenceGrant", key, {
    spec: { from: [{ group, namespace: "default", ...from }], to: [{ group: "", ...to }] },
  });

/** Grants that are each wrong in one respect. */
export const nearMisses = (from: { kind: string }, to: { kind: string; name: string }) => [
  grant("default/home", from, to),
  grant("other/from-group", { ...from, group: "example.com" }, to),
  grant("other/from-kind", { kind: "GRPCRoute" }, to),
  grant("other/from-namespace", { ...from, namespace: "elsewhere" }, to),
  grant("other/to-group", from, { ...to, group: "example.com" }),
  grant("other/to-kind", from, { ...to, kind: "ConfigMap" }),
  grant("other/to-name", from, { ...to, name: "another" }),
];
