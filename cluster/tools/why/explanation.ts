/** The results of `why`, as plain data that can cross from the sandbox to the page. */
import type { Text } from "@/lib/contract/text";

export interface ObjectRef {
  readonly kind: string;
  readonly namespace?: string | undefined;
  readonly name: string;
}

export type Question =
  | {
      readonly about: "object";
      /** As kubectl accepts it, such as `deploy` or `Deployment`. */
      readonly type: string;
      readonly name: string;
      readonly namespace: string;
      /** Such as `.spec.replicas`. */
      readonly field?: string | undefined;
      /** Asks for every version in place of the causes. */
      readonly isHistory?: boolean;
    }
  /** The latest request whose command or URL contains `text`. Without a text, the latest one that failed. */
  | { readonly about: "request"; readonly text: string };

/** Values are JSON text, and may be shortened. A missing one means that the field was not set. */
export interface Change {
  readonly field: string;
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** A version of an object that a component had read before it acted. */
export interface ObservedVersion {
  readonly object: ObjectRef;
  readonly version: number;
  /** Set if the read was stale: the version that etcd had when the component acted. */
  readonly newerVersion?: number | undefined;
}

export interface SourceLine {
  /** From the repository's root. A student's file has the path of the reference that it replaces. */
  readonly file: string;
  readonly line: number;
  /** Set for a lab's file. Open it only through the site, which applies its policy on references. */
  readonly lab?: string | undefined;
  /** Whether the student's code ran in place of the reference. */
  readonly isOwn: boolean;
  /** Which of the student's texts ran, in a mission where they can deploy several. */
  readonly revision?: string;
  /** Set if the file is the reference with a mission's bug or a famous mistake in it. */
  readonly isMutant?: true;
}

/** The filtering and scoring results of one scheduling attempt. */
export interface NodeChoice {
  /** The first few rejected nodes, each with its `reason`, and the best of the others. */
  readonly nodes: readonly {
    readonly name: string;
    readonly reason?: string | undefined;
    readonly score?: number | undefined;
  }[];
  readonly chosen?: string | undefined;
  /** The number of rejected nodes that are not listed. */
  readonly omitted: number;
}

export interface Step {
  /** Its position in {@link Explanation.steps}, from 1. */
  readonly number: number;
  /** In virtual ms since the cluster started. */
  readonly time: number;
  /**
   * - `write`: a stored version of an object
   * - `action`: something that a component did or reported without storing it, such as a refused request
   * - `fault`: an injected fault
   * - `finding`: a fact about the cluster at that time, which keeps something from happening
   * - `unknown`: the chain was not recorded from here on, or has been dropped
   */
  readonly kind: "write" | "action" | "fault" | "finding" | "unknown";
  /** `id` is `you`, `someone`, `kubelet`, `scheduler`, `apiserver`, or a controller's class. `process` is its name in the cluster's drawing. */
  readonly component?: { readonly id: string; readonly name: Text; readonly process?: string };
  readonly object?: ObjectRef | undefined;
  /** One or two sentences. Commands and fields are between backticks. */
  readonly text: Text;
  readonly details: readonly Text[];
  /** The command line of a person. */
  readonly command?: string | undefined;
  /** For an Event: its reason, such as `Pulled`. */
  readonly reason?: string | undefined;
  /** For a binding, whose details say the same in words, and for a pod that no node fits. */
  readonly choice?: NodeChoice | undefined;
  readonly seen: readonly ObservedVersion[];
  readonly wrote?: {
    readonly verb: "create" | "update" | "delete";
    readonly version: number;
    readonly changes: readonly Change[];
    /** How many more fields changed. */
    readonly omitted: number;
  };
  /** The numbers of the steps that led to this one. */
  readonly causes: readonly number[];
  /** The page is `/<locale>/learn/<id>#<section>`. A course of one's own may lack the lesson. */
  readonly lesson?: { readonly id: string; readonly section: string } | undefined;
  readonly source?: SourceLine | undefined;
}

/** A place where a chain begins, and which the answer depends on. */
export interface Root {
  readonly step: number;
  readonly object?: ObjectRef | undefined;
  readonly field?: string | undefined;
  readonly command?: string | undefined;
  /** False if only an `unknown` step leads to it, so that it may have nothing to do with the answer. */
  readonly isCertain: boolean;
}

export interface Explanation {
  /** The question as a command line. */
  readonly question: string;
  /** When it was asked. A finding with this time describes the present. */
  readonly time: number;
  readonly object?: ObjectRef | undefined;
  /** The short answer, a sentence each. */
  readonly summary: readonly Text[];
  /** Oldest first. A step comes after its causes. */
  readonly steps: readonly Step[];
  readonly roots: readonly Root[];
  /** False if a step is `unknown`. */
  readonly isComplete: boolean;
  /** Whether it names no reason at all. Such an answer gives nothing away. */
  readonly isSilent: boolean;
}

/** `ask` and `withheld` come from the mission's policy. `unanswerable` has a question about something that never existed. */
export type WhyResult =
  | { readonly explanation: Explanation; readonly refusal?: undefined }
  | { readonly refusal: "ask" | "withheld" | "unanswerable"; readonly text: Text };
