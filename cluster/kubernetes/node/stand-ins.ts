/** The ports of the servers that stand in for images' programs, and what they don't simulate. */
import type { Container } from "@reconcile/api";
import type { OldBehaviors } from "@/cluster/basics/old-behaviors";
import {
  applicationOf,
  dnsServerOf,
  entrypointOf,
  hubNameOf,
  isMadeUp,
  startsShell,
} from "./applications";

/** `ClusterOptions` describes these. */
export interface StandInOptions {
  readonly hasRealPorts?: boolean;
  readonly oldBehaviors: OldBehaviors;
}

/** The folders in which the official images of web servers have their configuration. */
const configurationFolders = new Map([
  ["nginx", "/etc/nginx"],
  ["httpd", "/usr/local/apache2/conf"],
]);

/** Whether a container runs its image's own server, without a command or arguments. */
export function runsDefaultServer({ image = "", command, args = [], stdin }: Container): boolean {
  const argv = [...(command ?? entrypointOf(image)), ...args];
  return argv.length === 0 && !(stdin && startsShell(image));
}

/** Returns the only port on which a container's server answers, or undefined for any port. */
export function portOf(container: Container, hasRealPorts: boolean): number | undefined {
  const { image = "", volumeMounts = [] } = container;
  const folder = configurationFolders.get(hubNameOf(image));
  if (!hasRealPorts || !folder) return applicationOf(image)?.port;
  // A stand-in reads no configuration, so it cannot know which port the user has chosen.
  const isConfigured = volumeMounts.some(({ mountPath }) => mountPath.startsWith(folder));
  return runsDefaultServer(container) && !isConfigured ? 80 : undefined;
}

/** Returns undefined if the cluster implements the container's image. */
export function describeStandIn(container: Container, options: StandInOptions): string | undefined {
  const { hasRealPorts = false, oldBehaviors } = options;
  const { image = "" } = container;
  if (oldBehaviors.hidesStandIns || !isMadeUp(image) || dnsServerOf(image)) return undefined;
  const port = portOf(container, hasRealPorts);
  const ports = port ? `port ${port}` : "any port";
  return `a stand-in replaces the image's program: it answers any path on ${ports}, reads no configuration files, and never exits by itself`;
}
