import type { Variant } from "@/lib/contract/mission-variant";
import type { Recording } from "@/lib/contract/recording";
import type { AttemptNotes } from "@/lib/contract/saved-attempt";
import type { BootConfig, Status } from "@/cluster/session/worker/protocol";
import { manifests } from "@/cluster/tools/terminal/manifests";
import { noPast, type Moment, type TimelineHistory } from "@/cluster/session/timeline/history";
import type { DisclosureState } from "./gate";
import type { Answered } from "./trail";
import type { Failure } from "./connection";
import type { Files, UnsavedFiles } from "./kept-files";
import type { PartChoice } from "./part-choice";
import type { OwnParts, Verification } from "./services";

export interface ConsoleState extends PartChoice {
  readonly bootConfig: BootConfig;
  /** The mission of `bootConfig` on its seed. */
  readonly variant?: Variant | undefined;
  /** Undefined while the student's parts are being compiled. */
  readonly parts?: OwnParts;
  /** Its times are exact only to the second, because a smaller step of the clock is not drawn. */
  readonly status?: Status | undefined;
  readonly failure?: Failure | undefined;
  /** Virtual ms per real ms. */
  readonly speed: number;
  readonly isPaused: boolean;
  /** The mission's solution is being played, so a pass doesn't count. */
  readonly isReplay: boolean;
  /** See `ClusterServices.isCopy`. */
  readonly isCopy: boolean;
  /** Set while the panels draw a branch. They then offer no way to start over, which would end the original too. */
  readonly isBranch?: boolean;
  /** Grows each time that the cluster starts from the beginning. */
  readonly boots: number;
  readonly past: TimelineHistory;
  /** Set while the panels draw an earlier moment of the run. */
  readonly moment?: Moment | undefined;
  /** The attempt as far as the sandbox has reported it. */
  readonly recording?: Recording | undefined;
  /** Grows each time that the repository has received other inputs. */
  readonly changes: number;
  /** They outlast "Start over". */
  readonly notes: AttemptNotes;
  /** Grows with each other variant and each resumed attempt, which have notes of their own. */
  readonly visit: number;
  /** The attempt was resumed on another version of the cluster or the mission. */
  readonly isOutdated: boolean;
  readonly verification?: Verification | undefined;
  readonly access: DisclosureState;
  /** The answer of `why` in the terminal, until the next command. */
  readonly answered?: Answered | undefined;
  readonly files: Files;
  /** Until then, `files` are the shipped ones. */
  readonly hasReadFiles: boolean;
  readonly unsaved?: UnsavedFiles | undefined;
}

export const noNotes: AttemptNotes = { hints: 0, drafts: {} };

export const defaultCluster: BootConfig = { seed: 1, nodes: 3 };

export const initialState: ConsoleState = {
  bootConfig: defaultCluster,
  sources: {},
  deployed: {},
  speed: 1,
  isPaused: false,
  isReplay: false,
  isCopy: false,
  boots: 0,
  past: noPast,
  changes: 0,
  notes: noNotes,
  visit: 0,
  isOutdated: false,
  access: { disclosure: "open" },
  files: manifests,
  hasReadFiles: false,
};
