import { readFileSync } from "node:fs";
import { parse } from "yaml";
import type { ClusterBundle } from "@/cluster/live/linker/cluster-bundle";
import { Session } from "@/cluster/session/session";
import { drain } from "@/lib/sim/testing/drain";

/** cluster/tools/why/breakages.yaml describes these fields, and bench/why/breakages.yaml adds `halfway`. */
export interface Breakage {
  name: string;
  run: string[];
  ask: string[];
  names: string[];
  never?: string[];
  halfway?: string[];
  inconclusive?: boolean;
}

export interface Answer {
  /** The terminal's output for the commands that broke the cluster. */
  readonly setup: string;
  /** The terminal's output for the question. */
  readonly output: string;
  /** The texts of `names` that the summary lacks in either language. */
  readonly missing: readonly string[];
  /** The texts of `never` that the summary has in either language. */
  readonly forbidden: readonly string[];
  readonly isComplete: boolean;
  /** Whether `why` has found nothing wrong. */
  readonly isSilent: boolean;
}

export const readBreakages = (file: string): Breakage[] => parse(readFileSync(file, "utf8"));

/** Breaks a new cluster, and returns the answer of `why` to each of the breakage's questions. */
export async function playBreakage(kit: ClusterBundle, breakage: Breakage): Promise<Answer[]> {
  const { run, ask, names, never = [] } = breakage;
  const session = new Session({ kit, drain, tracesMessages: false });
  const setup = await session.play(run);
  const answers: Answer[] = [];
  for (const question of ask) {
    session.why.asked = undefined;
    const output = await session.play([question]);
    const { result } = session.why.asked!;
    const summary = result.refusal ? [result.text] : result.explanation.summary;
    const texts = (["en", "zh"] as const).map((locale) =>
      summary.map((sentence) => sentence[locale]).join("\n"),
    );
    answers.push({
      setup,
      output,
      missing: names.filter((name) => !texts.every((text) => text.includes(name))),
      forbidden: never.filter((innocent) => texts.some((text) => text.includes(innocent))),
      isComplete: !result.refusal && result.explanation.isComplete,
      isSilent: !result.refusal && result.explanation.isSilent,
    });
  }
  return answers;
}
