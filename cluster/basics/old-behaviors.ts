/**
 * The ways in which earlier releases of the cluster differ from today's. One more request or Event
 * changes the names of all later pods, and a command may capture any output. So a run keeps the
 * behavior that it began with, and its recording names that by a version.
 *
 * To change a behavior, add a row with the current {@link latestBehaviorVersion}, and keep the old
 * code behind its flag. New runs then get the next version.
 *
 * One difference is older than these versions, and belongs to an input instead of a run: the terminal
 * of release 0.3, which a recorded command selects by lacking `isInteractive`.
 */
import type { Recording, RunSetup } from "@/lib/contract/recording";

/** The last version that had each behavior. Version 2 came with release 1.2, 3 with 1.4, 4 with 1.6, 5 with 2.0, and 6 after it. */
const lastVersions = {
  /** A failed request to a host with any unknown ending says that there is no internet. */
  takesUnknownHostsAsPublic: 1,
  /** A container's log does not say that a stand-in replaces its program. */
  hidesStandIns: 1,
  /** nginx and httpd listen on any port, also outside missions. */
  serversListenOnAnyPort: 1,
  /** The kubelet records no `Killing` events. */
  omitsKillEvents: 1,
  /** After a fix has failed its review, a command that changes nothing starts the next review. */
  reviewsAgainAfterAnyCommand: 1,

  /** Events have no exact time, and one is lost if another component has taken its name. */
  usesLegacyEventRecorder: 2,
  /** `Started` events follow a pod's status, and so miss a container that exits at once. */
  startEventsFollowStatus: 2,
  /** Every `Pulled` event of a made-up image says what runs in its place. */
  pullEventsHaveNotices: 2,
  /** A container whose stand-in never exits gets no event about that, and neither does its Job. */
  omitsEndlessContainerEvents: 2,
  /** A container's command does not find a program by a path such as `/bin/sleep`. */
  ignoresProgramPaths: 2,
  /** The image `hpa-example` is an ordinary stand-in, which uses no CPU. */
  hpaExampleIsIdle: 2,
  /** The autoscaler shows no value for idle pods and custom metrics. */
  autoscalerOmitsMetrics: 2,
  /** The autoscaler records no `SuccessfulRescale` events. */
  omitsRescaleEvents: 2,
  /** A command that waits for a response from the network ignores Ctrl+C. */
  requestsIgnoreSignals: 2,
  /** A write gets no warning when the cluster replaces a workload's program. */
  omitsReplacementWarnings: 2,
  /** kubectl fails if `-f` names a directory. */
  kubectlRefusesDirectories: 2,
  /** `describe` omits times, related objects and a few fields, and does not indent a value's later lines. */
  describeIsBrief: 2,
  /** `kubectl events` does not count the repeats of an event. */
  eventsOmitRepeats: 2,

  /** If the API server has a list rate, nodes have no disk, and `Pulled` events have their notices. */
  listRateChangesObjects: 3,
  /** The kubelet records events for only some of the fields that it ignores. */
  reportsFewIgnoredFields: 3,
  /** `logs --previous` prints the log of a container that has exited, even if it never restarted. */
  previousLogIsAnyExitedRun: 3,
  /** Every write of a workload gets the warning about its image's stand-in, which says that it always starts. */
  repeatsReplacementWarnings: 3,
  /** `describe` reads a Deployment's ReplicaSets and a namespace's limits without a request. */
  describeReadsStorage: 3,
  /** `describe` omits much of an object's state, such as its finalizers and its conditions' messages. */
  describeOmitsState: 3,
  /** `kubectl label` sends an invalid value to the server before it refuses it. */
  labelSendsInvalidValues: 3,
  /** `kubectl edit` exits with 0 when it is cancelled after a refusal. */
  refusedEditSucceeds: 3,
  /** `kubectl events` continues after an invalid `--types`, and exits with 0. */
  eventsAcceptAnyType: 3,
  /** `kubectl rollout undo` patches a Deployment that already has the revision's template. */
  undoAlwaysPatches: 3,
  /** In JSONPath, `['a.b']` is one key instead of a path, and a union is ordered by item. */
  jsonPathKeysAreLiteral: 3,

  /** JSONPath accepts syntax that kubectl refuses, and finds nothing where kubectl fails. */
  jsonPathIsLenient: 4,
  /** kubectl has no `set selector`. */
  lacksSetSelector: 4,

  /** kubectl has no `set subject`. */
  lacksSetSubject: 5,
  /** `kubectl version` refuses `--client`, and shows only the server's version. */
  lacksClientVersion: 5,
  /** `ls` stops at the first name that does not exist. */
  lsStopsAtMissingFile: 5,
} as const;

/** Whether a run has each old behavior. */
export type OldBehaviors = { readonly [Name in keyof typeof lastVersions]: boolean };

export const latestBehaviorVersion: number = Math.max(...Object.values(lastVersions)) + 1;

export function oldBehaviorsOf(version: number): OldBehaviors {
  const flags = Object.entries(lastVersions).map(([name, last]) => [name, version <= last]);

  return Object.fromEntries(flags) as OldBehaviors;
}

export const noOldBehaviors: OldBehaviors = oldBehaviorsOf(latestBehaviorVersion);

/** Returns the version for a new run, or for a recorded one. Recordings up to release 1.1 name none. */
export function getBehaviorVersion(run: RunSetup | Recording): number {
  const isRecorded = "inputs" in run;

  return run.behaviorVersion ?? (isRecorded ? 1 : latestBehaviorVersion);
}
