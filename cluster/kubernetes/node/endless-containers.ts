/** Finds the containers that have to exit and never will, because a stand-in server replaces their program. */
import type { Container, KubernetesObject, PodSpec } from "@reconcile/api";
import { select } from "@/cluster/basics/printers/jsonpath";
import { absolutePath } from "@/cluster/shell/file-system";
import { commandNames, programName, whyUnsupported } from "@/cluster/shell/programs";
import { isSame } from "../apiserver/registry/validation/field";
import { dnsServerOf, documentRootOf, entrypointOf, isMadeUp } from "./applications";
import { expandReferences, type Variables } from "./kubelet/environment";
import { runsDefaultServer } from "./stand-ins";

export type ContainerFilter = (container: Container) => boolean;

/** The path of the pod spec in each kind that has one. */
const podSpecPaths = new Map([
  ["Pod", ".spec"],
  ["CronJob", ".spec.jobTemplate.spec.template.spec"],
  ...["Job", "Deployment", "ReplicaSet", "ReplicationController", "StatefulSet", "DaemonSet"].map(
    (kind) => [kind, ".spec.template.spec"] as const,
  ),
]);

/** Resolves a relative path to one of the shell's programs, such as `bin/sh`, in the working directory. */
export function resolveProgram(argv: readonly string[], workingDir = "/"): readonly string[] {
  const [path = "", ...args] = argv;
  const resolved = absolutePath(workingDir, path);
  const isKnown = path.includes("/") && commandNames.includes(programName(resolved));
  return isKnown ? [resolved, ...args] : argv;
}

/**
 * Returns undefined if the container can exit, or if nothing waits for that.
 * @param obstacle why the shell can't run the container's command, if it has such a command
 */
export function describeEndlessContainer(
  spec: PodSpec,
  container: Container,
  { isInJob, obstacle }: { readonly isInJob: boolean; readonly obstacle: string | undefined },
): string | undefined {
  const { name, image = "", restartPolicy } = container;
  const isStandIn = obstacle !== undefined || runsDefaultServer(container);
  if (!isStandIn || !isMadeUp(image) || dnsServerOf(image)) return undefined;
  // The real nginx and httpd don't exit either, so the stand-in is not the cause.
  if (!obstacle && documentRootOf(image)) return undefined;
  const reason = obstacle ?? `the program of the image ${image} is not simulated`;
  const fact = `container ${name} will never exit, because a stand-in server runs in its place: ${reason}`;
  const advice = `Use a shell command, such as sh -c "sleep 5; echo done".`;
  if (spec.initContainers?.some((one) => one.name === name))
    return restartPolicy === "Always" ? undefined : `init ${fact}. ${advice}`;
  const isRegular = spec.containers.some((one) => one.name === name);
  if (!isRegular || (spec.restartPolicy ?? "Always") === "Always") return undefined;
  // A container without a command may really be a server, unless it is all that a Job has.
  const mustExit = obstacle !== undefined || (isInJob && spec.containers.every(runsDefaultServer));
  return mustExit ? `${fact}. ${advice}` : undefined;
}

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

/** The API server's warnings for an object whose pod spec is new or has changed. */
export function warnOfEndlessContainers(
  isProvided: ContainerFilter,
  kind: string,
  object: KubernetesObject,
  old: KubernetesObject | undefined,
): string[] {
  const path = podSpecPaths.get(kind);
  if (!path) return [];
  const [spec] = select(object, path) as PodSpec[];
  if (!spec || (old && isSame(spec, select(old, path)[0]))) return [];
  const isInJob = kind === "Job" || kind === "CronJob";
  const mayExit = (spec.restartPolicy ?? "Always") !== "Always";
  const awaited = [...(spec.initContainers ?? []), ...(mayExit ? spec.containers : [])];
  return awaited
    .filter((container) => !isProvided(container))
    .flatMap(
      (container) =>
        describeEndlessContainer(spec, container, {
          isInJob,
          obstacle: predictObstacle(container),
        }) ?? [],
    );
}
