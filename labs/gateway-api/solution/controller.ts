import { deepEqual } from "@reconcile/api";
import type { HTTPRoute, RouteParentStatus } from "./api";
import { attach } from "./attach";
import { resolveBackend } from "./backends";
import { compile } from "./compile";
import { parentStatus } from "./conditions";
import type { Outputs, Snapshot } from "./model";
import { controllerName } from "./objects";

/** Returns the entries that this controller should have in a route's `status.parents`. */
export function ownParents(route: HTTPRoute, snapshot: Snapshot, now: string): RouteParentStatus[] {
  const backends = route.spec.rules
    .flatMap((rule) => rule.backendRefs ?? [])
    .map((ref) => resolveBackend(route, ref, snapshot));
  return (route.spec.parentRefs ?? []).flatMap((ref) => {
    const attachment = attach(route, ref, snapshot);
    return attachment ? [parentStatus(route, ref, attachment.reason, backends, now)] : [];
  });
}

/** Runs one round. It is called after every change, and again after a rejection. */
export async function sync(snapshot: Snapshot, outputs: Outputs, now: string): Promise<void> {
  // Program the proxy first. A status must not report a route that the proxy lacks, and a failed
  // status write must not delay a revocation.
  await outputs.program(snapshot.gateways.map((gateway) => compile(gateway, snapshot)));
  const errors: unknown[] = [];
  for (const route of snapshot.routes) {
    const stored = route.status?.parents ?? [];
    const written = stored.filter((one) => one.controllerName === controllerName);
    const wanted = ownParents(route, snapshot, now);
    // Compare only this controller's entries. Two controllers that compared whole lists would
    // reorder each other's entries forever.
    if (deepEqual(written, wanted)) continue;
    const parents = [...stored.filter((one) => !written.includes(one)), ...wanted];
    try {
      await outputs.updateStatus({ ...route, status: { parents } });
    } catch (error) {
      errors.push(error);
    }
  }
  if (errors.length > 0) throw errors[0];
}
