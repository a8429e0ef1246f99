/** The review of a fix: what a mission's `review` asks for, and what the runner reports. */
import type { Text } from "./text";

/** The kinds of harm that the runner looks for. docs/mission-reference.md describes each. */
export const harmKinds = [
  "deleted",
  "data",
  "finalizers",
  "probes",
  "resources",
  "program",
  "settings",
  "placement",
  "privileges",
  "availability",
  "labels",
  "duplicate",
  "policy",
  "rights",
  "network",
  "nodes",
  "fault",
  "excess",
  "interface",
  "dns",
] as const;

export type HarmKind = (typeof harmKinds)[number];

/** Changes that the mission's story allows. The two patterns must match the whole text. */
export interface Allowance {
  readonly harm: HarmKind;
  readonly object?: string | undefined;
  readonly detail?: string | undefined;
  readonly causes?: readonly string[] | undefined;
}

/** The CPU and memory that each container of a workload needs, by the workload's name as in `deployment/web`. */
export type Needs = Readonly<
  Record<string, { readonly cpu?: string | undefined; readonly memory?: string | undefined }>
>;

export interface FixReviewCheck {
  /** The message to show if the expression is false. */
  readonly problem: Text;
  readonly check: string;
  readonly always?: boolean | undefined;
}

export interface FixReviewStep {
  readonly text: Text;
  readonly run: readonly string[];
  readonly mustFail: readonly string[];
  readonly cleanUp: readonly string[];
}

export interface FixReview {
  /** Which kinds of harm count. A mission or an assigned attempt without it has the first edition. */
  readonly edition?: number | undefined;
  /** The names of traffic that also fails during a good fix. No command is blamed for it. */
  readonly expectedFailures?: readonly string[] | undefined;
  readonly allow: readonly Allowance[];
  /** From the third edition on, a request is compared with these instead of its value at the start. */
  readonly needs?: Needs | undefined;
  readonly checks: readonly FixReviewCheck[];
  readonly tomorrow: readonly FixReviewStep[];
  readonly replacePods: boolean;
  readonly within: string;
  readonly points?: number | undefined;
}

/** A reason why a fix that reached the goals is not accepted. */
export interface Objection {
  readonly text: Text;
  /** Names the objects or requests, if `text` does not. */
  readonly subject?: Text | undefined;
  /** Nothing can undo it in this attempt. */
  readonly isFinal?: boolean | undefined;
  /** For authors: the harm, in the words that an {@link Allowance} matches. */
  readonly code?: string | undefined;
}

/** Exists from the first time that all goals were reached. */
export interface FixReviewStatus {
  /** `waiting`: for the goals to hold again, or for the student's command to end. */
  readonly state: "waiting" | "objected" | "running" | "accepted";
  readonly objections: readonly Objection[];
  /** The steps that the latest review has begun. */
  readonly steps: readonly Text[];
}

export interface RiskyCommand {
  readonly line: string;
  /** The harm that followed the command. The student has undone it since. */
  readonly harms: readonly Text[];
  /** Requests that had succeeded before it, and failed after it. */
  readonly failedRequests: number;
}

/** How an attempt went, without what the review itself did to the cluster. */
export interface FixSummary {
  /** Virtual ms until the accepted fix reached the goals. */
  readonly recoveredAfter: number;
  /** Of the traffic that the dashboard shows, up to the review. Undefined if there is none. */
  readonly failedRequests: number | undefined;
  readonly commands: number;
  /** The commands that changed the cluster. */
  readonly changes: readonly string[];
  readonly risky: readonly RiskyCommand[];
  /** The objections that the student answered with a better fix. */
  readonly answered: readonly Text[];
}

const changingVerbs =
  /\s(apply|create|delete|patch|replace|edit|set|scale|autoscale|expose|run|label|annotate|taint|(un)?cordon|drain|rollout +(undo|restart|pause|resume))(\s|$)/;

/** The commands that change a machine. They count with or without `ssh`, because they may be typed in its session. */
const machineChanges =
  /(^|[;&|>]|\b(ssh +\S+|sudo|do|then) ) *['"]?(systemctl +(start|stop|restart|reboot|poweroff)|reboot|poweroff|shutdown|crictl +stop|ip +l\w* +set|iptables +(\S+ +){0,4}(-[AIDF]|--(append|insert|delete|flush)))\b/;
const movesManifest = (line: string) => /\b(mv|cp|rm) /.test(line) && line.includes("/manifests");

/** Whether a line of a model solution is meant to change the cluster, judging by its words. A student's commands are observed instead. */
export const isChange = (line: string): boolean =>
  /(^|[\s;&|('"])fault +\w/.test(line) ||
  machineChanges.test(line) ||
  movesManifest(line) ||
  (/(^|[\s;&|('"])(kubectl|k)\s/.test(line) && changingVerbs.test(line) && !/\scan-i\s/.test(line));

export const failedTestText = (lab: string, { en, zh }: Text): Text => ({
  en: `Your source of \`${lab}\` fails a test of its lab: ${en}`,
  zh: `你修改后的 \`${lab}\` 源码没有通过该实验的一项测试：${zh}`,
});
