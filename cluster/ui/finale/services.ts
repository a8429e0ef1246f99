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
  /** Packs the student's code, with all that its tests need. */
  readonly zipProject: () => Promise<Blob>;
  readonly loadDraft: (lab: string) => Promise<SourceFiles | undefined>;
}

/** A lab of the course, with the place where this reader continues. */
export interface FinaleLab {
  readonly title: string;
  readonly href: string;
  /** The first unfinished stage of those that the part needs. */
  readonly next: StepLink | undefined;
  /** The track that ends here leaves this lab out. */
  readonly isOptional: boolean;
}

/** A track that ends with the finale. */
export interface EndedTrack extends StepLink {
  readonly id: string;
  /** Its closing page. */
  readonly summary: StepLink;
  /** Set if it ends with only this chapter. */
  readonly chapter: string | undefined;
  /** The ids of its labs. */
  readonly labs: readonly string[];
}

/** By id. A course may lack some of the labs. */
export type FinaleLabs = Readonly<Record<string, FinaleLab | undefined>>;
