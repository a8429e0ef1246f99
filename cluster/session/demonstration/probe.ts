/** A probe puts the arguments and results of a file's calls into words. */
import type { KubernetesObject } from "@reconcile/api";
import type { Text, WrittenText } from "@/lib/contract/text";
import type { Decision } from "./activity";
import type { ObjectSource } from "./objects";
import { shortenPodName, type Mark, type Marks, type PictureName } from "./picture";

/** The rule that a decision breaks, or undefined. No correct solution may get one, whatever its design. */
export type Violation = Text | undefined;

export interface Finding extends Text, Pick<Decision, "call" | "isYes" | "violation"> {
  /**
   * A finding with a subject is listed only if it differs from the last one about that subject.
   * Any other finding is listed once for each command.
   */
  readonly subject?: string;
  readonly marks?: Marks;
  /** A demonstration leaves it out, because it would bury the others, unless it breaks a rule. The finale shows it. */
  readonly isRoutine?: boolean;
  /** A script finds the decision by this, to tell what happened in a run. */
  readonly tag?: string | undefined;
  /** An error that was created during the decision. The finale shows its line, instead of the function's first. */
  readonly stack?: Error;
}

export interface ProbeContext {
  readonly report: (finding: Finding) => void;
  /** Returns the virtual time in ms. */
  readonly now: () => number;
  /** Returns the name of the process that is running. */
  readonly process: () => string;
  /** Every process has informers. This says whether to report the running one's, for a kind. */
  readonly followsInformer: (kind: string | undefined) => boolean;
  /** Returns the exports of another file of the lab. */
  readonly loadFile: (name: string) => object;
}

export interface Probe {
  readonly objects: readonly ObjectSource[];
  readonly picture?: PictureName;
  /** It may rely only on what the starter declares, and must not call the student's code. */
  attach?(exports: object, context: ProbeContext): void;
}

/** The keys are `<lab>/<file>`, or `<lab>` for a lab that provides no part. */
export type Probes = Readonly<Record<string, Probe>>;

export const isInDefault = (object: KubernetesObject | undefined): boolean =>
  object?.metadata?.namespace === "default";

export const code = (value: unknown): string => `\`${String(value)}\``;

/** Six digits tell a node's containers apart, and are enough for `crictl`. */
export const shortenId = (id: string): string => id.slice(0, 6);

export const codeName = (object: KubernetesObject | undefined): string =>
  code(object?.metadata?.name);

/** The pods of one workload get the same verdicts, so they share a name such as `web-*`. */
export function nameWorkload({ metadata }: KubernetesObject): string {
  return code(metadata?.generateName?.replace(/-(\w{8,10}-)?$/, "-*") ?? metadata?.name);
}

const mostListed = 6;

export function codeList(values: Iterable<unknown>): string {
  const all = [...values];
  const listed = all.slice(0, mostListed).map(code).join(", ");
  return all.length > mostListed ? `${listed}, …` : listed || code("[]");
}

/** Lists names, and shortens those of a Deployment's pods to the suffix in which they differ. */
export function codeNames(objects: readonly KubernetesObject[]): string {
  const names = objects.map(({ metadata }) => metadata?.name ?? "");
  return codeList(names.map(shortenPodName).sort());
}

export const countOf = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? "" : "s"}`;

export const toSeconds = (ms: number): number => Math.round(ms / 100) / 10;

export const formatDelay = (ms: number): string =>
  ms < 1_000 ? `${Math.round(ms)} ms` : `${toSeconds(ms)} s`;

/** Highlights a place of the picture, in the color of a yes or a no if the decision is one. */
export function highlight(
  place: string,
  note?: WrittenText,
  isYes?: boolean,
): Record<string, Mark> {
  const verdict = isYes ? "ok" : "fail";
  return { [place]: { tone: isYes === undefined ? "new" : verdict, ...(note && { note }) } };
}
