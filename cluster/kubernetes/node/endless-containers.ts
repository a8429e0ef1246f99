/** Finds the containers that have to exit and never will, because a stand-in server replaces their program. */
import type { Container, PodSpec } from "@reconcile/api";
import { absolutePath } from "@/cluster/shell/file-system";
import { commandNames, programName } from "@/cluster/shell/programs";
import { dnsServerOf, documentRootOf, isMadeUp } from "./applications";
import { runsDefaultServer } from "./stand-ins";

export type ContainerFilter = (container: Container) => boolean;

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
