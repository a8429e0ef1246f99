/** The record of a run of the cluster, and what the page and the server agree on to verify a mission. */
import type { Diagnosis } from "./mission-diagnosis";
import type { SourceFiles } from "./report";
import type { Text } from "./text";

/**
 * The cluster's components that do not run the reference solution, by their labs. In a mission with
 * a bug, `own` names revisions instead.
 */
export interface ComponentOverrides {
  readonly own: readonly string[];
  readonly mistakes: readonly string[];
  /** For each revision in `own` that fails its lab's visible tests, the title of one of them. The server runs the tests again. */
  readonly failedTests?: Readonly<Record<string, Text>> | undefined;
}

/** Everything that a person can do to a cluster, apart from letting time pass. */
export type Input =
  | {
      readonly type: "run";
      readonly lines: readonly string[];
      readonly isFast: boolean;
      /** It is absent in recordings from before the terminal had background jobs and could attach to a container. */
      readonly isInteractive?: boolean | undefined;
    }
  /** Runs a button's command in the background, without waiting for the terminal. */
  | { readonly type: "aside"; readonly line: string }
  | { readonly type: "interrupt" }
  | {
      readonly type: "save";
      readonly files: Readonly<Record<string, string>>;
      /** The files that another tab or device has removed. */
      readonly removed?: readonly string[] | undefined;
    }
  /** Closes the editor of `kubectl edit`, which without a text cancels it. */
  | { readonly type: "edit"; readonly text?: string }
  | { readonly type: "switch"; readonly lineup: ComponentOverrides }
  /** Names the cause. It replaces an earlier diagnosis, and has no effect on the cluster. */
  | ({ readonly type: "diagnose" } & Diagnosis);

export interface RunSetup {
  readonly seed: number;
  readonly locale: keyof Text;
  readonly lineup: ComponentOverrides;
  /** A run keeps the behavior that it began with. Only `cluster/basics/old-behaviors.ts` interprets this. */
  readonly behaviorVersion?: number | undefined;
}

/** With the student's files, this is all it takes to run a mission again. Times are virtual ms. */
export interface Recording extends RunSetup {
  /** The version of the cluster bundle that it was recorded on. Early recordings have none. */
  readonly kitVersion?: string;
  /** The version of the mission. Early recordings have none. */
  readonly missionVersion?: string | undefined;
  readonly inputs: readonly (Input & { readonly at: number })[];
  readonly end: number;
}

/** The line that stands for Ctrl+D while a program in a container reads the keyboard. */
export const endOfInput = "^D";

export const recordingFile = "recording.json";

/** The files that the server verifies. @param sources those of each part that ran, as `<lab>/<file>` */
export const filesToVerify = (recording: Recording, sources: SourceFiles): SourceFiles => ({
  [recordingFile]: JSON.stringify(recording, undefined, 1),
  ...sources,
});

/** The server adds it to a submission before the replay. */
export const missionFile = "mission.json";

/** All missions share one bundle, which has this one test. */
export const replayTest = {
  id: "replay",
  title: { en: "Replay on the server", zh: "在服务器上重放" },
};

/** The longest run that the server replays, in virtual minutes. Each one adds to the cost, even at rest. */
export const longestReplay = 45;

/**
 * The most minutes that a mission should state. The rest of the limit is for the cluster's start and
 * for a slower student. From here on, the page warns of the limit.
 */
export const longestMission = longestReplay - 10;

export const isTooLong = ({ end }: Pick<Recording, "end">) => !(end <= longestReplay * 60_000);

/** On the cluster's clock. It covers a rollout, and a goal that has to hold for a while. */
const recoveryMs = 3 * 60_000;

/** An unfinished attempt is replayed for longer, so that its last command can take effect. */
export const withRecoveryTime = (recording: Recording): Recording => ({
  ...recording,
  end: Math.min(recording.end + recoveryMs, longestReplay * 60_000),
});
