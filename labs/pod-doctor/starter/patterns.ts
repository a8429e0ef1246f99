import type { Cause, Diagnosis } from "./diagnosis";

/** Known messages, most specific first. A capture group holds the name of the object to fix. */
export type Patterns = readonly (readonly [RegExp, Cause])[];

/**
 * Returns a diagnosis for the first message that matches a pattern, with that message as the
 * evidence.
 */
export function recognize(patterns: Patterns, ...messages: string[]): Diagnosis | undefined {
  for (const evidence of messages) {
    for (const [pattern, cause] of patterns) {
      const match = pattern.exec(evidence);
      if (match) return { cause, object: match[1], evidence };
    }
  }
  return undefined;
}

/** Why an image couldn't be pulled. */
export const pullErrors: Patterns = [
  [/^InvalidImageName|invalid reference format/, "image.badName"],
  [/^ErrImageNeverPull/, "image.neverPull"],
  [
    /no match for platform|no matching manifest|no image found in (?:manifest|image)/,
    "image.platform",
  ],
  [/toomanyrequests|429 Too Many|pull QPS exceeded/, "image.rateLimited"],
  [
    /dial tcp|no such host|i\/o timeout|connection (?:refused|reset)|x509: /,
    "image.registryUnreachable",
  ],
  [
    /deadline exceeded|handshake timeout|Timeout exceeded|HTTP response to HTTPS/,
    "image.registryUnreachable",
  ],
  [/^RegistryUnavailable|: 50[234] /, "image.registryUnreachable"],
  [
    / unauthorized| forbidden| denied|authorization failed|no basic auth|authentication required/i,
    "image.noAccess",
  ],
  [/not found|manifest unknown|name unknown|code = NotFound/i, "image.notFound"],
];

const missingConfig: Patterns = [
  [/secrets? "([^"]+)" not found/, "config.secretMissing"],
  [/configmaps? "([^"]+)" not found/, "config.configMapMissing"],
  [/couldn't find key \S+ in (?:Secret|ConfigMap) [^/]+\/(\S+)/i, "config.keyMissing"],
  [/volume "([^"]+)".*references non-existent (?:config|secret) key/, "config.keyMissing"],
];

/** Why a container couldn't be created or started. */
export const startErrors: Patterns = [
  ...missingConfig,
  [/has runAsNonRoot|breaks non-root policy/, "config.runAsRoot"],
  [/^PostStartHookError/, "app.hook"],
  [/exec format error/i, "image.platform"],
  [/container init was OOM-killed/, "app.outOfMemory"],
  [/exec: \\*"([^"\\]+)\\*": .*(?:permission denied|is a directory)/, "command.notExecutable"],
  [/exec: \\*"([^"\\]+)\\*": .*(?:not found|no such file)/, "command.notFound"],
  [/executable file `([^`]+)` not found/, "command.notFound"],
  [/no command specified/, "command.notFound"],
];

/** Errors in the last line of output that mean the program couldn't be executed. */
export const execErrors: Patterns = [
  [/exec format error/i, "image.platform"],
  [/^exec (\S+): no such file/, "command.notFound"],
  [/^exec (\S+): permission denied/, "command.notExecutable"],
];

/** Errors that a shell prints before it exits with 126 or 127. */
export const shellErrors: Patterns = [
  [/(?:^|\s)(\S+): (?:(?:command )?not found|no such file)/i, "command.notFound"],
  [/(?:^|\s)(\S+): permission denied/i, "command.notExecutable"],
];

/** Why the scheduler rejected a node, in the order in which its filters run. */
export const filterErrors: Patterns = [
  [/were unschedulable|taint \{node\.kubernetes\.io\/unschedulable/, "schedule.cordoned"],
  [/had (?:untolerated )?taint(?: \{([^:}]+))?/, "schedule.taint"],
  [/match (?:Pod's node affinity|node selector)|plugin\(s\) \[NodeAffinity/, "schedule.selector"],
  [/didn't have free ports/, "schedule.hostPort"],
  [/Too many pods/, "schedule.podLimit"],
  [/Insufficient cpu/, "schedule.cpu"],
  [/Insufficient memory/, "schedule.memory"],
  [/Insufficient ([\w./-]*\w)/, "schedule.resource"],
  [/persistentvolumeclaim "([^"]+)" (?:not found|is being deleted)/, "volume.claimMissing"],
  [/unbound immediate|didn't find available persistent volumes/, "volume.claimUnbound"],
  [/volume(?:'s)? node affinity|no available volume zone/i, "volume.zone"],
  [/topology spread constraints/, "schedule.spread"],
  [/pods? (?:anti-)?affinity/, "schedule.podAffinity"],
];

/**
 * Returns the position of the filter that reports this cause. A higher rank means that the node
 * passed more filters.
 */
export function filterRank(cause: Cause): number {
  return filterErrors.findIndex((pattern) => pattern[1] === cause);
}

/** Why a pod's volumes or network couldn't be set up. */
export const setupErrors: Patterns = [
  ...missingConfig,
  [/Multi-Attach error for volume "([^"]+)"/, "volume.attachedElsewhere"],
  [/(?:Mount|Attach|Map)Volume\.\w+ .*?failed for volume "([^"]+)"/, "volume.mountFailed"],
  [/set ?up network|network is not ready|pod network sandbox|networkPlugin/i, "network.setup"],
];

/** Why a whole pod was stopped or rejected. Matches `quote(pod.status)`. */
export const podErrors: Patterns = [
  [/^Evicted.*(?:resource: memory|MemoryPressure)/, "node.memory"],
  [/^Evicted.*(?:resource: (?:ephemeral-storage|inodes)|DiskPressure)/, "node.disk"],
  [/^Evicted.*(?:resource: pids|PIDPressure)/, "node.pids"],
  [/^Evicted.*EmptyDir volume "([^"]+)"/, "pod.diskLimit"],
  [/^Evicted.*(?:ephemeral local|local ephemeral) storage/, "pod.diskLimit"],
  [/^DeadlineExceeded/, "pod.deadline"],
  [/^NodeLost(?:: Node (\S+))?/, "node.lost"],
  [/^(?:Node)?Shutdown|node shutdown/, "node.shutdown"],
  [/^OutOf/, "node.full"],
  [/^Preempting/, "pod.disrupted"],
];

/** Why a controller couldn't create a pod. */
export const createErrors: Patterns = [[/exceeded quota: ([^,\s]+)/, "quota.exceeded"]];
