import type { Pod } from "@reconcile/api";
import { pods as base } from "../../apiserver/resources/strategies";
import { age, at, computed, name, wide } from "../../printers/columns";
import { ageOf } from "../../printers/format";
import { podStatusText } from "../../printers/status";
import { defineKind } from "../kind";
import { validatePodSpec } from "../pod-spec/validation";

function restarts({ status }: Pod, now: number): string {
  const containers = status?.containerStatuses ?? [];
  const count = containers.reduce((sum, { restartCount }) => sum + restartCount, 0);
  const last = containers
    .flatMap(({ lastState }) => lastState?.terminated?.finishedAt ?? [])
    .sort()
    .at(-1);
  return count > 0 && last ? `${count} (${ageOf(last, now)} ago)` : String(count);
}

export const pods = defineKind<Pod>({
  ...base,
  kind: "Pod",
  resource: "pods",
  subresources: ["status", "binding"],
  shortNames: ["po"],
  categories: ["all"],
  validate: (pod) => [...base.validate!(pod), ...validatePodSpec(pod.spec, "spec")],
  selectableFields: {
    "spec.nodeName": (pod) => pod.spec?.nodeName,
    "spec.schedulerName": (pod) => pod.spec?.schedulerName,
    "status.phase": (pod) => pod.status?.phase,
  },
  columns: [
    name,
    computed<Pod>(
      "Ready",
      ({ spec, status }) =>
        `${status?.containerStatuses?.filter(({ ready }) => ready).length ?? 0}/${spec?.containers.length}`,
    ),
    computed("Status", podStatusText),
    computed("Restarts", restarts),
    age,
    ...wide(at("IP", ".status.podIP"), at("Node", ".spec.nodeName")),
  ],
});
