/** The services that the page provides to the console. */
import type { Rejection } from "@/lib/contract/partial-solution";
import type { Recording } from "@/lib/contract/recording";
import type { SourceFiles } from "@/lib/contract/report";
import type { AttemptNotes } from "@/lib/contract/saved-attempt";
import type { Submissions } from "@/lib/contract/work";
import type { WorkItems } from "@/lib/contract/work-items";
import type { Replacements } from "@/cluster/live/linker/link";
import type { Answer, Request } from "@/cluster/session/worker/protocol";
import type { AttemptRepository } from "./attempt-repository";
import type { DisclosureServices } from "./gate";

export interface Sandbox {
  /** Never rejects. `late`: the code in it didn't return. `broken`: the sandbox itself failed. */
  call(request: Request): Promise<Answer | "late" | "broken">;
  close(): void;
}

/** A request's processor budget, as a multiple of the usual one. A replay gets one for every three minutes of its recording. */
export const budgetFor = (request: Request): number =>
  request.type === "effects" || request.type === "judge"
    ? Math.max(1, request.recording.end / 180_000)
    : 1;

/** Parts, by the name of their lab or revision. */
export interface Compiled {
  readonly own: Replacements;
  /** The files that they were compiled from. */
  readonly files: Readonly<Record<string, SourceFiles>>;
}

/** Where a part's files were found. All but a draft are known to have passed the tests. */
export type CodeOrigin = "run" | "submission" | "draft" | "mix";

export interface OwnParts extends Compiled {
  /** By lab, the test that keeps finished files out of the cluster. */
  readonly rejections?: Readonly<Record<string, Rejection | undefined>>;
  /** Labs whose finished files can't be found or compiled, or have to be tested again. */
  readonly unavailable: readonly string[];
  readonly origins?: Readonly<Record<string, CodeOrigin>>;
}

/** An attempt to continue, with the parts that it has run. */
export interface ResumedAttempt extends Compiled {
  readonly recording: Recording;
  readonly isFinished: boolean;
  readonly notes?: AttemptNotes | undefined;
  /** A virtual time at which the timeline must have a moment. */
  readonly moment?: number | undefined;
}

export type Verification =
  | Awaited<ReturnType<Submissions["submit"]>>
  | { readonly state: "sending" }
  | { readonly state: "too-long" }
  /** The attempt was completed on an earlier visit. */
  | { readonly state: "unsent" };

export interface ClusterServices extends DisclosureServices {
  openSandbox(): Sandbox;
  ownParts(labs: readonly string[]): Promise<OwnParts>;
  missionPassed(id: string): void;
  isGuest(): boolean;
  /** Whether the server has verified any attempt at this mission. */
  isVerified(id: string): boolean;
  /** Hands a mission to the server, and reports each step until it is graded. */
  verify(id: string, files: SourceFiles, report: (verification: Verification) => void): void;
  /** Holds the student's files in the terminal, and their unsent edits. Without it, nothing is kept. */
  readonly items?: WorkItems;
  /** Gets a mission's recording as it grows. */
  readonly repository?: Pick<AttemptRepository, "record" | "startOver">;
  /** An assigned mission starts with the shipped files, and its repository takes the place of `verify`. */
  readonly isAssigned?: boolean;
  /** The repository saves a cluster without a mission, whose files all tabs share. */
  readonly isFreeCluster?: boolean;
  /** The page replaces its terminal, so a new one gets the earlier output too. */
  readonly repeatsOutput?: boolean;
  /** The sandbox reports the moments that a timeline shows. */
  readonly hasTimeline?: boolean;
  /** A branch, or somebody else's run. It has its own files, and a pass doesn't count. */
  readonly isCopy?: boolean;
}
