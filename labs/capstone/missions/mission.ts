import type { Text } from "@/lib/contract/text";
import type { LiveCluster } from "../live/live-cluster";

/** What a mission is graded on. */
export interface Evidence {
  readonly live: LiveCluster;
  /** Virtual ms since the mission began. */
  readonly elapsed: number;
  /** A visitor requests the guestbook once a second. These count the latest successes or failures in a row. */
  readonly served: number;
  readonly failed: number;
  /** How many API requests in a row a service account had answered within a second. */
  readonly quickAnswers: number;
  /** How many acknowledged writes etcd doesn't have. */
  readonly lostWrites: number;
  /** What the terminal has printed since the previous goal was reached. */
  readonly output: string;
}

export interface Check {
  readonly text: Text;
  holds(evidence: Evidence): boolean;
}

export interface Mission {
  /** Progress is stored under it, so it never changes. */
  readonly id: string;
  readonly title: Text;
  readonly story: Text;
  /** Commands that set the scene. */
  readonly setup: readonly string[];
  /** Commands that run by themselves, each so many ms into the mission. */
  readonly surprises?: readonly (readonly [at: number, line: string])[];
  /** To be reached in order. */
  readonly goals: readonly Check[];
  /** To hold all the time. */
  readonly rules: readonly Check[];
  readonly hint: Text;
  readonly solution: readonly string[];
}

export interface Grade {
  readonly verdict: "open" | "passed" | "failed";
  /** How many goals have been reached. */
  readonly reached: number;
  /** The index of the rule that was broken. */
  readonly broken?: number;
}
