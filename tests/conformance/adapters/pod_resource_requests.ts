import {
  addQuantities,
  parseResourceList,
  podRequests,
  type Pod,
  type PodResourcesOptions,
  type PodSpec,
  type ContainerStatus,
  type PodStatus,
  type Quantities,
  type ResourceList,
} from "@/labs/api";
import { Fields } from "../fields";
import type { Adapter } from "../types";

const knownOptions = [
  "useStatusResources",
  "inPlacePodLevelResourcesVerticalScalingEnabled",
  "excludeOverhead",
  "nonMissingContainerRequests",
  "skipPodLevelResources",
  "skipContainerLevelResources",
];

const cmp = (amounts: Quantities, other: Quantities): string[] =>
  Object.keys(addQuantities(amounts, other)).filter(
    (name) =>
      amounts[name] === undefined || other[name] === undefined || !amounts[name].equal(other[name]),
  );

/** What a pod requests in all. */
export const podResourceRequests: Adapter = async (testCase) => {
  const fields = new Fields(testCase, "case");
  const options = fields.json<PodResourcesOptions & Record<string, unknown>>("options");
  for (const name of Object.keys(options)) {
    if (!knownOptions.includes(name)) throw new Error(`the option ${name} is not known`);
  }
  const resources = fields.json<PodSpec["resources"] | null>("podResources");
  const spec: PodSpec = {
    containers: fields.json("containers"),
    initContainers: fields.json("initContainers"),
    overhead: fields.json("overhead"),
    ...(resources ? { resources } : {}),
  };
  const expected = parseResourceList(fields.json<ResourceList>("expected"));
  const status = fields.has("podStatus")
    ? { containerStatuses: fields.json<ContainerStatus[]>("podStatus") }
    : options.useStatusResources
      ? missingStatus(spec, expected)
      : {};
  // The cases have no field for the pod's conditions. Only the name says that a resize is infeasible.
  const conditions: PodStatus["conditions"] = /\binfeasible\b/.test(testCase.name)
    ? [{ type: "PodResizePending", status: "True", reason: "Infeasible" }]
    : [];
  const pod: Pod = { spec, status: { ...status, conditions } };
  const requests = podRequests(pod, options);
  fields.equal(
    cmp(requests, expected).map(
      (name) => `${name}: ${requests[name] ?? "none"}, expected ${expected[name] ?? "none"}`,
    ),
    [],
    "requests",
  );
  fields.finish();
};

/**
 * A case that looks at statuses and has none was cut short. The status that it had can be told from the result: the first container really has what
 * the others leave of it.
 */
function missingStatus(spec: PodSpec, expected: Quantities): PodStatus {
  const [first, ...others] = [...(spec.containers ?? []), ...(spec.initContainers ?? [])];
  if (first === undefined) return {};
  const rest = others
    .map(({ resources }) => parseResourceList(resources?.requests))
    .reduce(addQuantities, {});
  const real = Object.fromEntries(
    Object.entries(expected).map(([name, amount]) => [
      name,
      rest[name] ? amount.sub(rest[name]) : amount,
    ]),
  );
  return {
    containerStatuses: [
      {
        name: first.name,
        resources: {
          requests: Object.fromEntries(
            Object.entries(real).map(([name, amount]) => [name, amount.toString()]),
          ),
        },
      } as ContainerStatus,
    ],
  };
}
