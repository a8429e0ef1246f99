import { isNotFound, type PersistentVolumeClaim, type StatefulSet } from "@reconcile/api";
import type { ClaimClient } from "./clients";
import { claimName } from "./identity";
import { isTerminating } from "./objects";

/**
 * Creates the claims that this ordinal lacks. The controller creates the pod only if this resolves
 * (pkg/controller/statefulset/stateful_pod_control.go).
 */
export async function ensureClaims(
  client: ClaimClient,
  set: StatefulSet,
  ordinal: number,
): Promise<void> {
  for (const template of set.spec?.volumeClaimTemplates ?? []) {
    const name = claimName(set, template, ordinal);
    let existing: PersistentVolumeClaim;
    try {
      existing = await client.get(name);
    } catch (error) {
      if (!isNotFound(error)) throw error;
      const labels = { ...template.metadata?.labels, ...set.spec?.selector.matchLabels };
      const annotations = template.metadata?.annotations;
      await client.create({ metadata: { name, labels, annotations }, spec: template.spec });
      continue;
    }
    // A new pod could never start with a claim that is being deleted. Once the claim is gone, a
    // later attempt creates it again.
    if (isTerminating(existing)) throw new Error(`pvc ${name} is being deleted`);
  }
}
