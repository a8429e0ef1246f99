/** A mission as plain data, in both languages. lib/content reads it from YAML and MDX, and cluster/missions plays it. */
import { type Evidence, type EvidenceByLab, evidenceOf } from "./evidence";
import { findPass, type PassStatus } from "./stage-status";
import type { TypesetFormula } from "./formula";
import type { PossibleCause } from "./mission-diagnosis";
import type { Measures, Prevention, Rerun } from "./mission-prevention";
import type { FixReview } from "./fix-review";
import type { Text } from "./text";
import type { Props } from "./text-bundle";

type Files = Readonly<Record<string, string>>;

export const missionKinds = ["mission", "try-it"] as const;
export const difficulties = ["easy", "medium", "hard"] as const;
export const clusterAddons = ["raft", "standby", "autoscaler", "coredns"] as const;

/** Markdown as a tree, so that a browser can fill in parameters and show it without a compiler. */
export type Markup = readonly (
  | string
  | {
      readonly tag: "p" | "em" | "strong" | "code" | "pre" | "ul" | "ol" | "li" | "a";
      /** As written: `lesson:id`, `lab:id` or a URL. */
      readonly href?: string;
      /** The language tag of a passage that is not translated. */
      readonly lang?: string;
      /** Shown instead of the children, which are the formula as plain text. */
      readonly formula?: TypesetFormula;
      /** On a page, each of these three replaces `tag`. */
      readonly element?: { readonly name: string; readonly props: Props };
      /** Its props are those that are written as text, in which parameters are filled in. */
      readonly island?: { readonly script: string; readonly path: string; readonly props?: Props };
      /** The URL path of a style sheet. */
      readonly styles?: string;
      /** Marks what a component or a style hides at first. Search leaves it out. */
      readonly isUnshown?: true;
      readonly children: Markup;
    }
)[];

export type MarkupText = Readonly<Record<keyof Text, Markup>>;

export interface MissionListing {
  /** Progress is stored under it, so it never changes. */
  readonly id: string;
  readonly kind: (typeof missionKinds)[number];
  readonly lesson: string;
  readonly module: string;
  readonly title: Text;
  readonly summary: Text;
  readonly minutes: number;
  readonly difficulty: (typeof difficulties)[number];
  /** The real outage that it is modeled on. The date has the form 2024-12-11. */
  readonly outage?:
    { readonly company: string; readonly date: string; readonly impact: Text } | undefined;
  /** The labs whose reference solution can have the mission's bug. Missing if it has none. */
  readonly sourceLabs?: readonly string[] | undefined;
  /** Whether an exam can ask for its diagnosis. Missing if it cannot. */
  readonly hasDiagnosis?: boolean | undefined;
  /** Whether only an exam may draw it. The site offers it nowhere else. */
  readonly examOnly?: boolean | undefined;
}

/** A constant, a list to pick from, or a range of whole numbers. */
export type Parameter =
  string | number | readonly (string | number)[] | { readonly from: number; readonly to: number };

export interface MissionEvent {
  readonly at?: string | undefined;
  readonly when?: string | undefined;
  readonly run: readonly string[];
}

export interface Traffic {
  readonly url?: string | undefined;
  readonly host?: string | undefined;
  readonly from?: string | undefined;
  readonly namespace?: string | undefined;
  readonly command?: string | undefined;
  readonly expect?: string | undefined;
  readonly within?: string | undefined;
  readonly every?: string | undefined;
}

export interface Goal {
  readonly text: Text;
  readonly check?: string | undefined;
  readonly ran?: string | undefined;
  readonly output?: string | undefined;
  readonly for?: string | undefined;
  readonly step?: boolean | undefined;
  readonly points?: number | undefined;
}

export interface Rule {
  readonly text: Text;
  readonly check: string;
  readonly grace?: string | undefined;
  /** Breaking it does not end the attempt, but the review objects until it holds again. */
  readonly repairable?: boolean | undefined;
}

/** The memory and CPU that an image's program uses. docs/mission-reference.md explains the fields. */
export interface ImageUsage {
  readonly image: string;
  readonly env?: Readonly<Record<string, string>> | undefined;
  readonly memory?: string | undefined;
  readonly startup?: string | undefined;
  readonly peak?: string | undefined;
  readonly leak?: string | undefined;
  readonly perRequest?: string | undefined;
  readonly heldFor?: string | undefined;
  readonly maxGrowth?: string | undefined;
  readonly cpu?: string | undefined;
  readonly log?: readonly string[] | undefined;
}

export interface ClusterShape {
  readonly nodes: number;
  readonly cpu?: string | undefined;
  readonly memory?: string | undefined;
  readonly addons: readonly (typeof clusterAddons)[number][];
  readonly defaultStorageClass?: boolean | undefined;
  readonly usage?: readonly ImageUsage[] | undefined;
  /** The bytes of lists that the API server can encode in a second. */
  readonly listRate?: number | undefined;
}

/** Additions to the cluster, made by a mission or by one of its causes. */
export interface Situation {
  readonly parameters: Readonly<Record<string, Parameter>>;
  /** `lab/mutant`: the part that runs faulty code. */
  readonly bug?: string | undefined;
  readonly files: Files;
  readonly manifests?: string | undefined;
  readonly setup: readonly string[];
  readonly trigger?: readonly string[] | undefined;
  readonly events: readonly MissionEvent[];
}

export interface Cause extends Situation {
  readonly id: string;
}

/**
 * Everything that is needed to play a mission on any seed. It has no hint, solution or debrief.
 * docs/authoring-missions.md explains the fields.
 */
export interface Mission extends MissionListing, Situation {
  /** A digest of everything that decides how a run goes. */
  readonly version: string;
  readonly story: MarkupText;
  readonly cluster: ClusterShape;
  readonly standardFiles: boolean;
  readonly causes: readonly Cause[];
  readonly causesAtOnce: number;
  readonly settle?: string | undefined;
  readonly traffic: Readonly<Record<string, Traffic>>;
  readonly goals: readonly Goal[];
  readonly rules: readonly Rule[];
  /** Without it, any fix that reaches the goals completes the mission. */
  readonly review?: FixReview | undefined;
  /** The causes and decoys that a diagnosis chooses from. */
  readonly possibleCauses?: readonly PossibleCause[] | undefined;
  /** Only `getExamGradingRules` sets it. The page then hands in a completed attempt once it has a diagnosis. */
  readonly asksDiagnosis?: boolean | undefined;
  /** Only `rerunOf` sets it. Such a mission is not graded, so it is never passed. */
  readonly rerun?: Rerun | undefined;
}

/** The fields that decide whether an attempt is complete. An assigned seed keeps those that it was drawn under. */
export type GradingRules = Pick<
  Mission,
  "traffic" | "goals" | "rules" | "review" | "possibleCauses" | "asksDiagnosis"
>;

/** @param rules null for a seed that was drawn before missions had reviews */
export const applyGradingRules = (mission: Mission, rules: GradingRules | null): Mission => ({
  ...mission,
  review: undefined,
  ...rules,
});

export interface MissionHint {
  readonly title: Text;
  readonly body: MarkupText;
}

/** For the check: `why` on the symptom must lead to the cause. A cause's fields replace the mission's. */
export interface WhyCheck {
  readonly ask?: readonly string[] | undefined;
  readonly reaches?: string | undefined;
  readonly inconclusive?: boolean | undefined;
}

export interface NamedFix {
  readonly name: string;
  readonly run: readonly string[];
}

export interface Answer {
  readonly why?: WhyCheck | undefined;
  readonly solution: readonly string[];
  readonly wrongFixes: readonly NamedFix[];
  readonly rightFixes?: readonly NamedFix[] | undefined;
  readonly debrief: MarkupText;
}

/** The answer for all seeds, with each cause's additions. A server may withhold it. */
export interface MissionAnswer extends Answer {
  readonly causes: Readonly<
    Record<string, Answer & { readonly prevention?: Measures | undefined }>
  >;
  readonly prevention?: Prevention | undefined;
  /** Regular expressions for the errors that the solution's commands may print. */
  readonly expectedErrors: readonly string[];
  /** How long the check waits to see whether the mission solves itself. */
  readonly patience?: string | undefined;
  /** Set by a site that has left the commands out: the reason, for the student. */
  readonly refusal?: Text | undefined;
}

/** A mission is stored and served in three parts, so that a server can withhold the last two. */
export interface MissionParts {
  readonly mission: Mission;
  readonly hints: readonly MissionHint[];
  readonly answer: MissionAnswer;
}

/** A mission is submitted and verified like a lab with this id. */
export const missionLab = (mission: string): string => `cluster-${mission}`;

export const isMissionLab = (lab: string): boolean => lab.startsWith(missionLab(""));

/** A browser records a completed mission as a stage of the lab with this id. */
export const missionStages = "cluster";

/** The evidence that a student has just completed a mission in their browser. */
export function createMissionPass(mission: string): Evidence {
  return { stage: mission, source: "browser", labVersion: "", result: "passed", at: Date.now() };
}

/** Whether the server has verified a mission, or only a browser has seen it completed. */
export function findMissionPass(mission: string, all: EvidenceByLab): PassStatus | undefined {
  const isCompleted = evidenceOf(all, missionStages).some(({ stage }) => stage === mission);
  return findPass(evidenceOf(all, missionLab(mission))) ?? (isCompleted ? "passed" : undefined);
}

export function isMissionDone(
  mission: string,
  progress: { readonly evidence: EvidenceByLab },
): boolean {
  return findMissionPass(mission, progress.evidence) !== undefined;
}

/** The page that plays a mission. */
export const missionPath = (locale: keyof Text, mission: string): string =>
  `/${locale}/missions/${mission}`;

/** Whether the student has to fix the source of one of the cluster's parts. */
export const hasBug = ({ bug, causes }: Pick<Mission, "bug" | "causes">): boolean =>
  bug !== undefined || causes.some((cause) => cause.bug !== undefined);

export const labOfBug = (bug: string): string => bug.split("/")[0]!;

/** The line of a solution at which the corrected source is deployed. The terminal has no such command. */
export const fixCommand = "deploy-the-fix";

/** Each text of a part that the student deploys is submitted in a folder of its own, such as `workqueue--2`. */
export const revisionName = (lab: string, number: number): string => `${lab}--${number}`;

/** The lab of a revision, or of a submitted folder that is named after its lab. */
export const labOfRevision = (name: string): string => name.replace(/--\d{1,3}$/, "");

/** The variables and functions of the CEL expressions in goals, rules and events. */
export const missionVariables = { elapsed: "int", output: "string", traffic: "map" } as const;

export const missionFunctions = [
  "get(string, string): dyn",
  "found(string, string): bool",
  "initial(string, string): dyn",
  "objects(string): list",
  "objects(string, string): list",
  "pods(string): list",
  "pods(string, string): list",
  "readyPods(string): list",
  "readyPods(string, string): list",
  "condition(dyn, string): bool",
  "image(dyn): string",
  "restarts(dyn): int",
  "memory(dyn): double",
  "env(dyn): map",
  "quantity(dyn): double",
  "fault(string, string): bool",
  "running(string): bool",
  "lostWrites(): int",
  "edited(): bool",
  "file(string): string",
] as const;

/** Whether a command runs until it is interrupted. */
export const isWatch = (line: string): boolean =>
  /\s(-w|--watch\S*|--follow)(\s|$)|\slogs\s(.*\s)?-f\b|^watch\s|\sport-forward\s(?!.*\s&(\s|$))/.test(
    line,
  );

/** The virtual ms between two commands of a try-it. */
export const readingTime = 2_000;
