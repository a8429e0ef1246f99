import type { V1PriorityClass } from "@kubernetes/client-node";
import { age, at, name } from "@/cluster/basics/printers/columns";
import { defineKind } from "../kind";
import { checkPreemptionPolicy } from "../pod-spec/validation";
import { validator, type Model } from "../validation/field";

type PriorityClass = Model<V1PriorityClass>;

const highestForUsers = 1_000_000_000;

export const systemPriorityClasses: readonly PriorityClass[] = [
  {
    metadata: { name: "system-cluster-critical" },
    value: 2_000_000_000,
    description: "For pods that the cluster cannot do without. They may move to another node.",
  },
  {
    metadata: { name: "system-node-critical" },
    value: 2_000_001_000,
    description: "For pods that their node cannot do without.",
  },
];

export const priorityClasses = defineKind<PriorityClass>({
  group: "scheduling.k8s.io",
  kind: "PriorityClass",
  resource: "priorityclasses",
  namespaced: false,
  shortNames: ["pc"],
  desiredState: ({ value }) => value,
  applyDefaults(priorityClass) {
    priorityClass.value ??= 0;
    priorityClass.preemptionPolicy ??= "PreemptLowerPriority";
  },
  validateCreate: validator<PriorityClass>((priorityClass) => {
    const { metadata: { name = "" } = {}, value = 0 } = priorityClass.value!;
    if (!name.startsWith("system-")) {
      if (value > highestForUsers) {
        priorityClass
          .at("value")
          .forbidden(`maximum allowed value of a user defined priority is ${highestForUsers}`);
      }
    } else if (
      !systemPriorityClasses.some((one) => one.metadata?.name === name && one.value === value)
    ) {
      priorityClass
        .child("metadata.name")
        .forbidden(
          `priority class names with 'system-' prefix are reserved for system use only. error: ${name} is not a known system priority class`,
        );
    }
    checkPreemptionPolicy(priorityClass.at("preemptionPolicy"));
  }),
  validateUpdate: validator<PriorityClass>((priorityClass, old) => {
    if (priorityClass.value!.value !== old.value)
      priorityClass.at("value").forbidden("may not be changed in an update.");
    priorityClass.at("preemptionPolicy").immutable(old.preemptionPolicy);
  }),
  columns: [
    name,
    at("Value", ".value"),
    at("Global-Default", ".globalDefault", "false"),
    age,
    at("PreemptionPolicy", ".preemptionPolicy"),
  ],
});
