/** Generates valid and broken manifests: each is one of manifests.yaml with a few mistakes. */
import { readFileSync } from "node:fs";
import path from "node:path";
import * as fc from "fast-check";
import { parse } from "yaml";
import type { JSONPatchOperation as Edit, KubernetesObject } from "@reconcile/api";

export interface Sample {
  readonly manifest: KubernetesObject;
  /** An update applies the edits to the stored manifest. */
  readonly verb: "create" | "update";
  readonly edits: readonly Edit[];
}

export const manifests = parse(
  readFileSync(path.join(import.meta.dirname, "manifests.yaml"), "utf8"),
) as KubernetesObject[];

const words = ["", "other", "Not Valid", "../up"];
const amounts = ["0", "-1", "1.5", "200%", "64Gi"];
const numbers = [-1, 0, 3, 70_000];

const isMap = (value: unknown): value is Record<string, unknown> =>
  typeof value === "object" && value !== null && !Array.isArray(value);
const step = (key: string) => key.replaceAll("/", "~1");

function replacementsFor(value: unknown): unknown[] {
  if (typeof value === "boolean") return [!value];
  if (typeof value === "number") return numbers;
  if (typeof value === "string") return /^[\d.]+(m|Mi|Gi|%)?$/.test(value) ? amounts : words;
  return [Array.isArray(value) ? [] : {}];
}

/** Every single mistake: a field left out or given another value, an item repeated, or mixed with its neighbor. */
export function editsOf(value: unknown, at = ""): Edit[] {
  if (typeof value !== "object" || value === null) return [];
  return Object.entries(value).flatMap(([key, child]: [string, unknown]): Edit[] => {
    const path = `${at}/${step(key)}`;
    if (["/apiVersion", "/kind"].includes(path)) return [];
    const edits: Edit[] = [
      { op: "remove", path },
      ...replacementsFor(child).map((other): Edit => ({ op: "replace", path, value: other })),
      ...editsOf(child, path),
    ];
    if (!Array.isArray(value)) return edits;
    const next: unknown = value[Number(key) + 1];
    const mixed =
      isMap(child) && isMap(next)
        ? [{ op: "replace", path, value: { ...next, ...child } } as const]
        : [];
    return [...edits, ...mixed, { op: "add", path: `${at}/-`, value: child }];
  });
}

/** Edits in the same list, or inside each other, would move or remove each other's target. */
function areIndependent([a, b]: readonly Edit[]): boolean {
  if (!a || !b) return true;
  const [first, second] = [a, b].map(({ path }) => path.replace(/\/(\d+|-)$/, "")) as [
    string,
    string,
  ];
  return !first.startsWith(second) && !second.startsWith(first);
}

/** Where the cluster is known to answer differently. */
const knownDifferences = [
  // A container's own restart policy is validated, as the kubelet lab has them. 1.34 drops it.
  /^\/spec\/initContainers\/\d\/restartPolicy$/,
  // Go tells an empty list of policies, which it refuses, from none. The cluster defaults both.
  /\/scaleDown\/policies(\/0)?$/,
  // Kubernetes overlooks that a volume's node affinity has changed if the new key is empty.
  /^\/spec\/nodeAffinity\/.*\/matchExpressions\/0(\/key)?$/,
];

const sample: fc.Arbitrary<Sample> = fc.oneof(
  ...manifests.map((manifest) => {
    const edits = editsOf(manifest).filter(
      ({ path }) => !knownDifferences.some((one) => one.test(path)),
    );
    const arbitrary = fc.record({
      manifest: fc.constant(manifest),
      verb: fc.constantFrom("create", "create", "update"),
      edits: fc
        .array(fc.constantFrom(...edits), { minLength: 1, maxLength: 2 })
        .filter(areIndependent),
    });
    return { arbitrary, weight: edits.length };
  }),
);

export const generate = (seed: number, count: number): Promise<Sample[]> =>
  fc.sample<Sample>(sample, { seed, numRuns: count, plugins: [fc.unbiased()] });

export const describeSample = ({ manifest, verb, edits }: Sample): string =>
  `${verb} ${manifest.kind}/${manifest.metadata?.name}: ${edits.map((edit) => ("value" in edit ? `${edit.path}=${JSON.stringify(edit.value)}` : `no ${edit.path}`)).join(", ")}`;
