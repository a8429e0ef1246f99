// Runs a chart's hooks (Helm's pkg/action/hooks.go).
import { compare } from "./go";
import type { Hook, Kube } from "./release";

/** Runs the hooks for an event such as `pre-upgrade`, one at a time. Throws if one fails. */
export function runHooks(kube: Kube, hooks: readonly Hook[], event: string): void {
  const due = hooks.filter(({ events }) => events.includes(event));
  due.sort(
    (a, b) => a.weight - b.weight || compare(a.object.metadata.name, b.object.metadata.name),
  );
  const succeeded: Hook[] = [];
  for (const hook of due) {
    deleteByPolicy(kube, [hook], "before-hook-creation");
    kube.create(hook.object);
    try {
      kube.wait([hook.object]);
    } catch (error) {
      deleteByPolicy(kube, [hook], "hook-failed");
      deleteByPolicy(kube, succeeded, "hook-succeeded");
      throw error;
    }
    succeeded.push(hook);
  }
  deleteByPolicy(kube, succeeded.reverse(), "hook-succeeded");
}

function deleteByPolicy(kube: Kube, hooks: readonly Hook[], policy: string): void {
  for (const { object, deletePolicies } of hooks) {
    const policies = deletePolicies.length > 0 ? deletePolicies : ["before-hook-creation"];
    // Never delete a CustomResourceDefinition, because that would delete all of its custom
    // resources.
    if (policies.includes(policy) && object.kind !== "CustomResourceDefinition")
      kube.delete(object);
  }
}
