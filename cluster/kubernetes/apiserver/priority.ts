import { isAlreadyExists, newForbidden } from "@reconcile/api";
import type {
  AdmissionAttributes,
  AdmissionPlugin,
  Clock,
  Pod,
  PriorityClass,
  SharedIndexInformer,
} from "@reconcile/api";
import { systemPriorityClasses } from "./registry/scheduling/priority-class";
import type { LoopbackClient } from "./loopback";

/** Turns a pod's `priorityClassName` into the number that the scheduler reads (plugin/pkg/admission/priority). */
export function priorityAdmission(
  client: LoopbackClient,
  informer: SharedIndexInformer<PriorityClass>,
): AdmissionPlugin {
  const defaultClass = () =>
    informer
      .getIndexer()
      .list()
      .find(({ globalDefault }) => globalDefault);

  async function admitPod({
    resource,
    name,
    object,
    oldObject,
  }: AdmissionAttributes): Promise<void> {
    const { spec, metadata } = object as Pod;
    if (!spec) return;

    if (oldObject) {
      spec.priority ??= (oldObject as Pod).spec?.priority;
      spec.preemptionPolicy ??= (oldObject as Pod).spec?.preemptionPolicy;
      return;
    }

    const refusal = (why: string) =>
      newForbidden(resource, name || (metadata?.generateName ?? ""), why);
    const { priorityClassName } = spec;
    const found = priorityClassName
      ? (informer.getIndexer().getByKey(priorityClassName) ??
        (await client.get<PriorityClass>("priorityclasses", priorityClassName)))
      : defaultClass();
    if (priorityClassName && !found)
      throw refusal(`no PriorityClass with name ${priorityClassName} was found`);

    const { value = 0, preemptionPolicy = "PreemptLowerPriority" } = found ?? {};
    const computed = "from the given PriorityClass name";
    if ((spec.priority ?? value) !== value) {
      throw refusal(
        `the integer value of priority (${spec.priority}) must not be provided in pod spec; priority admission controller computed ${value} ${computed}`,
      );
    }
    if ((spec.preemptionPolicy ?? preemptionPolicy) !== preemptionPolicy) {
      throw refusal(
        `the string value of PreemptionPolicy (${spec.preemptionPolicy}) must not be provided in pod spec; priority admission controller computed ${preemptionPolicy} ${computed}`,
      );
    }

    if (found) spec.priorityClassName = found.metadata?.name;
    spec.priority = value;
    spec.preemptionPolicy = preemptionPolicy;
  }

  return {
    name: "Priority",
    handles: (operation) => operation === "CREATE" || operation === "UPDATE",
    async admit(attributes) {
      const { resource, subresource, name, object } = attributes;
      if (subresource) return;
      if (resource.group === "" && resource.resource === "pods") return admitPod(attributes);
      if (resource.group !== "scheduling.k8s.io" || !(object as PriorityClass).globalDefault)
        return;
      const other = defaultClass()?.metadata?.name;
      if (other && other !== name) {
        throw newForbidden(
          resource,
          name,
          `PriorityClass ${other} is already marked as default. Only one default can exist`,
        );
      }
    },
  };
}

/** How long to wait for an etcd that is away, in ms. */
const retryPeriod = 1_000;

export async function createSystemPriorityClasses(
  client: LoopbackClient,
  clock: Clock,
): Promise<void> {
  for (const one of systemPriorityClasses) {
    while (!(await client.create("priorityclasses", one).then(() => true, isAlreadyExists)))
      await clock.sleep(retryPeriod);
  }
}
