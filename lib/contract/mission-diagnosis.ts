/** The diagnosis of an incident: the causes that a student chooses from, and their choice. */
import { randomFrom, stream } from "../sim/random/streams";
import type { GradingRules, Mission } from "./mission";
import type { Text } from "./text";

/** One of the mission's causes, or a decoy. */
export interface PossibleCause {
  readonly id: string;
  readonly label: Text;
  /** A regular expression for a line of output that shows this cause and no other. A decoy has none. */
  readonly evidence?: string | undefined;
  /** A regular expression for lines that count too, although other causes print them as well. */
  readonly sharedEvidence?: string | undefined;
}

export interface Diagnosis {
  /** The id of a {@link PossibleCause}, or {@link unknownCause}. */
  readonly cause: string;
  /** A line of the terminal's output, or "" if the student chose none. */
  readonly line: string;
  /** A draft is scored like any other diagnosis, but the task stays open until the student confirms it. */
  readonly isDraft?: boolean | undefined;
}

/** The cause of a student who says that they don't know it. Their diagnosis is `missing`. */
export const unknownCause = "";

/**
 * The last three have the right cause. `unsupported`: the line does not show it, or the cluster
 * never printed the line. `late`: the line first appeared with the fix or after it.
 */
export const diagnosisVerdicts = ["missing", "wrong", "unsupported", "late", "shown"] as const;

export type DiagnosisVerdict = (typeof diagnosisVerdicts)[number];

/** A command and the lines that it printed. */
export interface CommandOutput {
  /** Its position among the attempt's commands. */
  readonly number: number;
  readonly command: string;
  readonly lines: readonly string[];
  /** Whether it began before the command that fixed the incident. */
  readonly isBeforeFix: boolean;
}

/** Decoys fill the list of causes up to this length. */
export const fewestChoices = 4;

/** A longer line of output is cut to this many characters. */
export const longestEvidence = 600;

/** The rules of an exam's task. They ask for a diagnosis if the mission has labels for its causes. */
export function getExamGradingRules({
  traffic,
  goals,
  rules,
  review,
  possibleCauses,
}: Mission): GradingRules {
  const diagnosis = possibleCauses && { possibleCauses, asksDiagnosis: true };
  return { traffic, goals, rules, review, ...diagnosis };
}

/** The causes in an order that depends on the seed, so that a position tells a classmate nothing. */
export function shuffledCauses(causes: readonly PossibleCause[], seed: number): PossibleCause[] {
  const random = randomFrom(() => stream(seed, "diagnosis"));
  const left = [...causes];
  return causes.flatMap(() => left.splice(random.int(0, left.length - 1), 1));
}
