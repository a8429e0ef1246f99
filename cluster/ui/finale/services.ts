/** The services and the lab data that the route passes to the finale's page. */
import type { Chapter, FinaleRequest } from "@/cluster/finale/protocol";
import type { Position, SourceFiles } from "@/lib/contract/report";
import type { Text } from "@/lib/contract/text";
import type { StepLink } from "@/lib/contract/track";
import type { Compiled, OwnParts } from "../store/services";

export interface FinaleSandbox {
  /** Never rejects. `late`: the code in it didn't return. `broken`: the sandbox itself failed. */
  call(request: FinaleRequest): Promise<Chapter | "late" | "broken">;
  close(): void;
}

export interface DraftError {
  readonly lab: string;
  readonly at: Position | undefined;
  readonly message: Text;
}

/** The drafts that differ from the student's finished code, and the errors of those that don't compile. */
export interface Drafts extends Compiled {
  readonly errors: readonly DraftError[];
}

export interface FinaleServices {
  readonly openSandbox: () => FinaleSandbox;
  /** Compiles the student's code with `rounds: 0`. */
  readonly ownParts: () => Promise<OwnParts>;
  /** Compiles with `rounds: 0` too. */
  readonly compileDrafts: (finished: Compiled["files"]) => Promise<Drafts>;
  /** Packs the student's files, by lab, with all that their tests need. */
  readonly zipProject: (own: Readonly<Record<string, SourceFiles>>) => Promise<Blob>;
  readonly loadDraft: (lab: string) => Promise<SourceFiles | undefined>;
  /** The files of a lab's draft that differ from the starter. */
  readonly loadChangedFiles: (lab: string) => Promise<SourceFiles>;
}

/** A lab of the course, with the stages that this reader has not finished. */
export interface FinaleLab {
  readonly title: string;
  readonly href: string;
  /** The first unfinished stage of those that the part needs. */
  readonly next: StepLink | undefined;
  /** The unfinished stages after those. */
  readonly deeper: readonly StepLink[];
}

/** By id. A course may lack some of the labs. */
export type FinaleLabs = Readonly<Record<string, FinaleLab | undefined>>;
