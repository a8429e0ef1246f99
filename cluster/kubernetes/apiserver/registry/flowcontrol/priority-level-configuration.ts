import type { V1LimitResponse, V1PriorityLevelConfiguration } from "@kubernetes/client-node";
import { age, at, name } from "@/cluster/basics/printers/columns";
import { defineKind } from "../kind";
import { validator, type Field, type Model, type Sent } from "../validation/field";

type Level = Model<V1PriorityLevelConfiguration>;

function checkResponse(response: Field<Sent<V1LimitResponse>>): void {
  const { type } = response.value ?? {};
  const queuing = response.at("queuing");
  if (type === "Reject") {
    return queuing.ifSet(() =>
      queuing.forbidden("must be nil if limited.limitResponse.type is not Limited"),
    );
  }
  if (type !== "Queue") return response.at("type").notSupported(["Queue", "Reject"]);
  if (!queuing.isSet)
    return queuing.required("must not be empty if limited.limitResponse.type is Limited");
  for (const key of ["queueLengthLimit", "queues", "handSize"] as const)
    queuing.at(key).between(1, Infinity, "must be positive");
  const { queues = 0, handSize = 0 } = queuing.value!;
  if (handSize > 0 && handSize > queues)
    queuing.at("handSize").invalid(`should not be greater than queues (${queues})`);
}

export const priorityLevelConfigurations = defineKind<Level>({
  group: "flowcontrol.apiserver.k8s.io",
  kind: "PriorityLevelConfiguration",
  resource: "prioritylevelconfigurations",
  namespaced: false,
  subresources: ["status"],
  applyDefaults(level) {
    const { limited } = (level.spec ??= {});
    if (!limited) return;
    limited.nominalConcurrencyShares ??= 30;
    limited.lendablePercent ??= 0;
    const queuing = limited.limitResponse?.queuing;
    if (!queuing) return;
    queuing.handSize ||= 8;
    queuing.queues ||= 64;
    queuing.queueLengthLimit ||= 50;
  },
  validate: validator<Level>((level) => {
    const spec = level.at("spec");
    const { type } = spec.value!;
    const limited = spec.at("limited");
    if (type === "Exempt")
      return limited.ifSet(() => limited.forbidden("must be nil if the type is not Limited"));
    if (type !== "Limited") return spec.at("type").notSupported(["Exempt", "Limited"]);
    if (!limited.isSet) return limited.required("must not be empty when type is Limited");
    limited.at("nominalConcurrencyShares").between(0, Infinity, "must be a non-negative integer");
    limited.at("lendablePercent").between(0, 100);
    limited
      .at("borrowingLimitPercent")
      .between(0, Infinity, "if specified, must be a non-negative integer");
    checkResponse(limited.at("limitResponse"));
  }),
  columns: [
    name,
    at("Type", ".spec.type"),
    at("NominalConcurrencyShares", ".spec.limited.nominalConcurrencyShares"),
    at("Queues", ".spec.limited.limitResponse.queuing.queues"),
    at("HandSize", ".spec.limited.limitResponse.queuing.handSize"),
    at("QueueLengthLimit", ".spec.limited.limitResponse.queuing.queueLengthLimit"),
    age,
  ],
});
