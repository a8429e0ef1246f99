import type { Mission } from "@/lib/contract/mission";
import type { CommandOutput } from "@/lib/contract/mission-diagnosis";
import type { MissionResult } from "@/lib/contract/mission-score";
import type { Text } from "@/lib/contract/text";
import type { Trace } from "@/lib/sim";
import type { EditorText } from "@/cluster/tools/kubectl/command";
import type { Replacements } from "@/cluster/live/linker/link";
import type { Grade } from "@/cluster/missions/attempt";
import type { Disclosure } from "@/cluster/tools/why/disclosure";
import type { Input, ComponentOverrides, Recording } from "@/lib/contract/recording";
import type { TimelineUpdate } from "../timeline/history";
import type { Question, WhyResult } from "@/cluster/tools/why/explanation";
import type { WhyService } from "@/cluster/tools/why/why-service";
import type { Activity, ObservedFile } from "../demonstration/activity";
import type { Incident } from "../incident-data";
import type { Effect } from "./effects";
import type { Output } from "../session";
import type { Snapshot } from "@/cluster/live/snapshot";

export interface BootConfig {
  readonly seed: number;
  /** A mission has its own number. */
  readonly nodes: number;
  readonly mission?: Mission | undefined;
  /** In a demonstration, each status has the activity of this file. */
  readonly observed?: ObservedFile;
}

/** What the page asks of the worker in the sandbox. */
export type Request =
  | {
      readonly type: "boot";
      readonly bootConfig: BootConfig;
      readonly lineup: ComponentOverrides;
      readonly own: Replacements;
      readonly locale: keyof Text;
      /** The version of the recording that will be repeated. A new run has none. */
      readonly behaviorVersion?: number | undefined;
      /** Ticks report the recording as it grows. */
      readonly reportsProgress?: boolean;
      /** The output goes to a terminal that shows color codes. */
      readonly hasColors?: boolean;
      /** Ticks report the moments of a timeline. */
      readonly hasTimeline?: boolean;
    }
  /** Right after `boot`: the next ticks repeat a recording, and then continue from its end. The timeline gets a moment at exactly the time `moment`. */
  | { readonly type: "resume"; readonly recording: Recording; readonly moment?: number | undefined }
  /** Right after `boot`: repeats a recording, and answers with what each input led to. */
  | { readonly type: "effects"; readonly recording: Recording }
  /** Needs no `boot`, and does nothing. It is answered once the sandbox has fetched its files. */
  | { readonly type: "load" }
  /** Needs no `boot`: replays a recording on the references as the server does, and answers with its result. */
  | { readonly type: "judge"; readonly mission: Mission; readonly recording: Recording }
  /** It is no input: a recording cannot open what the site withholds. */
  | { readonly type: "disclose"; readonly disclosure: Disclosure }
  | Input
  | { readonly type: "script"; readonly lines: readonly string[] }
  | { readonly type: "own"; readonly own: Replacements }
  | { readonly type: "tick" | "skip"; readonly ms: number }
  | { readonly type: "complete"; readonly line: string }
  | { readonly type: "why"; readonly question: Question }
  | { readonly type: "outputs" }
  | { readonly type: "trace" };

export interface Status {
  readonly snapshot: Snapshot;
  readonly grade: Grade | undefined;
  readonly activity?: Activity | undefined;
  /** Only in a mission, once it has begun. */
  readonly incident?: Incident | undefined;
  /** The time on the cluster's clock by which a rule wants the mission to be solved. */
  readonly deadline?: number | undefined;
  /** While a recording is being repeated: how much of it is done, from 0 to 1. */
  readonly resuming?: number | undefined;
  readonly isBooting: boolean;
  readonly isBusy: boolean;
  readonly isUrgent: boolean;
  readonly draft: EditorText | undefined;
  /** While a program in a container waits for a line. */
  readonly prompt?: string | undefined;
}

export interface Answer {
  readonly status?: Status;
  readonly output?: readonly Output[];
  /** Files that commands have written. */
  readonly written?: Readonly<Record<string, string>>;
  /** Files that commands have removed. */
  readonly removed?: readonly string[];
  /** Sent once, when the mission has been passed and has any diagnosis that it asks for. */
  readonly recording?: Recording;
  /** The recording so far, after an input or a change, and every few virtual seconds. */
  readonly progress?: Recording;
  /** With a tick: see `AttemptNotes.lastChange`. */
  readonly lastChange?: number;
  /** For the timeline. Its output is the tick's. */
  readonly news?: Omit<TimelineUpdate, "output">;
  readonly effects?: readonly Effect[];
  /** In answer to `resume` and `effects`: the version of the cluster. */
  readonly kitVersion?: string;
  readonly completions?: readonly string[];
  readonly trace?: Trace;
  /** The output that a diagnosis can point to. */
  readonly outputs?: readonly CommandOutput[] | undefined;
  readonly result?: MissionResult | undefined;
  readonly why?: WhyResult;
  /** With a tick: the question that `why` has just been asked in the terminal, and its result. */
  readonly asked?: WhyService["asked"];
  /** The simulation can't go on. */
  readonly error?: string;
}
