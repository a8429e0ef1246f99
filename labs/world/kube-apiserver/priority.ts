import { newForbidden, type AdmissionPlugin, type Pod, type PriorityClass } from "@reconcile/api";
import type { LoopbackClient } from "./loopback";

/** Turns a pod's `priorityClassName` into the number that the scheduler reads (plugin/pkg/admission/priority, without default classes). */
export function priorityAdmission(client: LoopbackClient): AdmissionPlugin {
  return {
    name: "Priority",
    handles: (operation) => operation === "CREATE",
    async admit({ resource, name, object }) {
      const { spec } = object as Pod;
      if (resource.resource !== "pods" || !spec?.priorityClassName) return;
      const found = await client.get<PriorityClass>("priorityclasses", spec.priorityClassName);
      if (!found)
        throw newForbidden(
          resource,
          name,
          `no PriorityClass with name ${spec.priorityClassName} was found`,
        );
      spec.priority = found.value;
      spec.preemptionPolicy = found.preemptionPolicy ?? "PreemptLowerPriority";
    },
  };
}
