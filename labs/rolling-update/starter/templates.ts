import type { PodTemplateSpec } from "@reconcile/api";

/** The label that distinguishes the pods of different ReplicaSets. */
export const hashLabel = "pod-template-hash";

/**
 * Whether two templates are equivalent. Key order and empty fields are ignored, but all labels are
 * compared.
 */
export function equalTemplates(a: PodTemplateSpec = {}, b: PodTemplateSpec = {}): boolean {
  return canonical(a) === canonical(b);
}

/**
 * An FNV-1a hash, encoded without vowels as in Kubernetes. Kubernetes hashes a Go struct, so its
 * values differ from these.
 */
export function templateHash(template: PodTemplateSpec, collisionCount = 0): string {
  const text = canonical(template) + collisionCount;
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i++) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  return String(hash >>> 0).replace(/\d/g, (digit) => "456789bcdf".charAt(Number(digit)));
}

// Go clients such as kubectl add or drop these fields when they are empty.
const optionalObjects = ["metadata", "labels", "annotations", "resources", "nodeSelector"];

function canonical(value: unknown): string {
  if (typeof value !== "object" || value === null) return JSON.stringify(value ?? null);
  if (Array.isArray(value)) return `[${value.map(canonical).join()}]`;
  let fields = "";
  for (const key of Object.keys(value).sort()) {
    const text = canonical((value as Record<string, unknown>)[key]);
    const empty =
      text === "null" || text === "[]" || (text === "{}" && optionalObjects.includes(key));
    if (!empty) fields += `${key}:${text},`;
  }
  return `{${fields}}`;
}
