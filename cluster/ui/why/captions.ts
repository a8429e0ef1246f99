/** The few words that stand for a step in the chart. */
import type { Locale } from "@/lib/i18n/locales";
import type { Explanation, Question, Step } from "@/cluster/tools/why/explanation";
import { pictureWords } from "./words";

/** `stuck` is the finding that the answer's headline repeats. */
export type Tone = Step["kind"] | "stuck";

export function toneOf(step: Step, { summary }: Explanation, question: Question): Tone {
  const isAboutField = question.about === "object" && question.field !== undefined;
  const isHeadline = step.kind === "finding" && step.text.en === summary[0]?.en;
  return isHeadline && question.about === "object" && !isAboutField ? "stuck" : step.kind;
}

/** Returns a step's caption: the most important effect of its write, or else its reason. */
export function outcomeOf(step: Step, tone: Tone, locale: Locale): string {
  const { tones, outcomes } = pictureWords[locale];
  const { wrote, reason, choice } = step;
  if (!wrote) return reason ?? tones[tone];
  if (wrote.verb !== "update") return outcomes[wrote.verb];
  const newValueOf = (field: string): string | undefined =>
    wrote.changes.find((change) => change.field === field)?.after?.replaceAll('"', "");
  const node = choice?.chosen ?? newValueOf(".spec.nodeName");
  const replicas = newValueOf(".spec.replicas");
  const ready = newValueOf(".status.conditions[Ready].status");
  if (newValueOf(".metadata.deletionTimestamp")) return "Terminating";
  if (node) return `→ ${node}`;
  if (replicas) return outcomes.replicas(replicas);
  if (ready === "True") return "Ready";
  return newValueOf(".status.phase") ?? (ready ? "NotReady" : outcomes.update);
}

/** The time since the step before, such as `+12 ms` or `+1.5 s`. */
export function delayText(ms: number): string {
  if (ms < 999.5) return `+${Math.round(ms)} ms`;
  return `+${(ms / 1000).toFixed(ms < 9_950 ? 1 : 0)} s`;
}
