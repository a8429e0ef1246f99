/** Says in one line which programs and fields of a new or changed workload the cluster replaces. */
import { getControllerOf, type Container, type KubernetesObject } from "@reconcile/api";
import { select } from "@/cluster/basics/printers/jsonpath";
import { absolutePath } from "@/cluster/shell/file-system";
import { whyUnsupported } from "@/cluster/shell/programs";
import { allContainers, type PodSpec } from "../apiserver/registry/pod-spec/types";
import type { WarningRewriter } from "../apiserver/registry/serving";
import { dnsServerOf, entrypointOf, isMadeUp, startsShell } from "./applications";
import { resolveProgram } from "./endless-containers";
import { isHpaExample } from "./hpa-example";
import { expandReferences, type Variables } from "./kubelet/environment";
import { listIgnoredFields } from "./kubelet/ignored-fields";
import { portOf, runsDefaultServer } from "./stand-ins";

/** The path of the pod spec in each kind that has one. */
const podSpecPaths = new Map([
  ["Pod", ".spec"],
  ["CronJob", ".spec.jobTemplate.spec.template.spec"],
  ...["Job", "Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet"].map(
    (kind) => [kind, ".spec.template.spec"] as const,
  ),
]);

/** Judges a command before its pod exists. It assumes the best of files and variables that are not known yet. */
function predictObstacle(container: Container): string | undefined {
  const { image = "", args = [], env = [], volumeMounts = [], workingDir = "/" } = container;
  const variables: Variables = {
    get(name) {
      const declared = env.find((one) => one.name === name);
      // A name in capitals may come from `envFrom` or from a Service.
      return declared?.value ?? (declared || /^[A-Z\d_]+$/.test(name) ? "true" : undefined);
    },
  };
  const words = [...(container.command ?? entrypointOf(image)), ...args];
  if (words.length === 0) return undefined;
  const argv = words.map((word) => expandReferences(word, variables));
  const isMounted = (name: string) =>
    volumeMounts.some(({ mountPath }) =>
      `${absolutePath(workingDir, name)}/`.startsWith(`${absolutePath("", mountPath)}/`),
    );
  return whyUnsupported(resolveProgram(argv, workingDir), (name) =>
    isMounted(name) ? "" : undefined,
  );
}

function describeProgram(container: Container): string | undefined {
  const { name, image = "", command } = container;
  if (!command && (dnsServerOf(image) || isHpaExample(image))) return undefined;

  // A header cannot hold the line breaks of a quoted script.
  const obstacle = predictObstacle(container)?.replace(/\p{Cc}/gu, " ");
  if (obstacle) {
    const instead = isMadeUp(image) ? "a stand-in that never exits" : "the image's own program";
    return `container ${name} runs ${instead}, because ${obstacle}`;
  }

  if (!isMadeUp(image)) return undefined;
  if (runsDefaultServer(container)) {
    const port = portOf(container, true);
    const ports = port ? `port ${port}` : "any port";
    return `a stand-in replaces the image "${image}": it always starts, answers on ${ports}, uses no CPU and never exits`;
  }
  if (startsShell(image)) return undefined;
  return `the simulated shell replaces the image "${image}", so any name and tag works`;
}

function describeReplacements(object: KubernetesObject | undefined, path: string): string[] {
  const [spec] = select(object, path) as PodSpec[];
  if (!spec) return [];
  const programs = allContainers(spec).flatMap((one) => describeProgram(one as Container) ?? []);
  const fields = listIgnoredFields(spec).join(", ");
  return fields ? [...programs, `not simulated: ${fields}`] : programs;
}

/** The line takes in the kind's own warnings of that sort, and omits what was already true of the old object. */
export const addReplacementWarning: WarningRewriter = (warnings, { kind, object, old }) => {
  const path = podSpecPaths.get(kind);
  // Nobody reads the warnings that a controller gets for each of its pods.
  if (!path || (kind === "Pod" && getControllerOf(object))) return warnings;

  const known = describeReplacements(old, path);
  const parts = new Set([
    ...describeReplacements(object, path).filter((text) => !known.includes(text)),
    ...warnings.filter((text) => text.includes("is not simulated")),
  ]);
  if (parts.size === 0) return warnings;
  return [...warnings.filter((text) => !parts.has(text)), [...parts].join("; ")];
};
