/** Says in one line which programs and fields of a new or changed workload the cluster replaces. */
import { getControllerOf, type Container } from "@reconcile/api";
import { select } from "@/cluster/basics/printers/jsonpath";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import { absolutePath } from "@/cluster/shell/file-system";
import { whyUnsupported } from "@/cluster/shell/programs";
import { withDefaultTag } from "@/labs/kubelet/solution/image_name";
import { allContainers, type PodSpec } from "../apiserver/registry/pod-spec/types";
import type { WarningRewriter } from "../apiserver/registry/serving";
import { applicationOf, dnsServerOf, entrypointOf, isMadeUp, startsShell } from "./applications";
import { resolveProgram } from "./endless-containers";
import { isHpaExample } from "./hpa-example";
import { expandReferences, type Variables } from "./kubelet/environment";
import { listIgnoredFields } from "./kubelet/ignored-fields";
import { canRunProbeCommand } from "./kubelet/prober";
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

/** Returns what runs in place of a container's program, or undefined if it runs as written. */
function describeProgram(container: Container): string | undefined {
  const { name, image = "", command } = container;
  const canBePulled = withDefaultTag(image) && applicationOf(image);
  if (!canBePulled) return undefined;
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
    return `a stand-in runs instead, so any name and tag works. It answers any path on ${ports}, uses no CPU and never exits`;
  }

  // The cluster cannot know whether a tag or an owner is misspelled.
  const isKnownShell = startsShell(image) && /^\w+(:latest)?$/.test(image);
  return isKnownShell ? undefined : "the simulated shell runs instead, so any name and tag works";
}

/**
 * Images that are replaced in the same way share one sentence.
 * @param told what has been said about images in this run, and is not said again. The function adds to it.
 */
function describePrograms(spec: PodSpec, old: PodSpec | undefined, told: Set<string>): string[] {
  const known = (old ? allContainers(old) : []) as Container[];
  const imagesByText = new Map<string, Set<string>>();
  for (const container of allContainers(spec) as Container[]) {
    const { image } = container;
    const text = describeProgram(container);
    if (!text || known.some((one) => one.image === image && describeProgram(one) === text))
      continue;

    // A command that cannot run is news about this workload, and not about its image.
    const news = `${withDefaultTag(image ?? "")} ${text}`;
    if (told.has(news) && !predictObstacle(container)) continue;
    told.add(news);

    imagesByText.set(text, new Set(imagesByText.get(text)).add(`"${image}"`));
  }
  return [...imagesByText].map(([text, images]) => `image ${[...images].join(", ")}: ${text}`);
}

/** In a container whose program is replaced, the kubelet runs no probe's command. */
function hasIgnoredProbe(container: Container): boolean {
  const { startupProbe, readinessProbe, livenessProbe } = container;
  const commands = [startupProbe, readinessProbe, livenessProbe]
    .map((probe) => probe?.exec?.command)
    .filter((command) => command !== undefined);
  if (commands.length === 0) return false;

  const isStandIn = runsDefaultServer(container) || predictObstacle(container) !== undefined;
  return isStandIn || !commands.every(canRunProbeCommand);
}

function listReplacedFields(spec: PodSpec): string[] {
  const fields = listIgnoredFields(spec);
  const containers = allContainers(spec) as Container[];
  return containers.some(hasIgnoredProbe) ? [...fields, "the command of an exec probe"] : fields;
}

function describeFields(spec: PodSpec, old: PodSpec | undefined): string[] {
  const known = old ? listReplacedFields(old) : [];
  const fields = listReplacedFields(spec).filter((name) => !known.includes(name));
  return fields.length > 0 ? [`not simulated: ${fields.join(", ")}`] : [];
}

/** The line takes in the kind's own warnings of that sort, and omits what was already true of the old object. */
function addWarning(
  warnings: readonly string[],
  { kind, object, old }: Parameters<WarningRewriter>[1],
  told: Set<string>,
): readonly string[] {
  const path = podSpecPaths.get(kind);
  // Nobody reads the warnings that a controller gets for each pod that it creates.
  if (!path || (kind === "Pod" && !old && getControllerOf(object))) return warnings;

  const [spec] = select(object, path) as PodSpec[];
  const [oldSpec] = select(old, path) as PodSpec[];
  if (!spec) return warnings;

  const parts = new Set([
    ...describePrograms(spec, oldSpec, told),
    ...describeFields(spec, oldSpec),
    ...warnings.filter((text) => text.includes("is not simulated")),
  ]);
  if (parts.size === 0) return warnings;
  return [...warnings.filter((text) => !parts.has(text)), [...parts].join("; ")];
}

/** Returns the rewriter for one run, which tells a person about each image once. */
export function newReplacementWarner(oldBehaviors: OldBehaviors): WarningRewriter {
  if (oldBehaviors.repeatsReplacementWarnings)
    return (warnings, write) => addWarning(warnings, write, new Set()).map(toEarlierWording);

  const told = new Set<string>();
  return (warnings, write) => {
    // Nobody reads what a controller is told.
    const isController = write.user.startsWith("system:");

    return addWarning(warnings, write, isController ? new Set() : told);
  };
}

function toEarlierWording(warning: string): string {
  const today = ", so any name and tag works. It answers any path on";

  return warning.replaceAll(today, ". It always starts, answers on");
}
