import type { Explanation } from "@/cluster/tools/why/explanation";
import { overlaps } from "@/cluster/tools/why/fields";
import type { WhyCheck } from "@/lib/contract/mission";

/**
 * - `reached`: a complete chain leads to the cause.
 * - `inconclusive`: the answer says that it cannot tell, and blames nothing else in place of the cause.
 * - `wrong`: the answer leaves the cause out, and either claims to be complete or blames something else.
 */
export type WhyOutcome = "reached" | "inconclusive" | "wrong";

export interface Judgment {
  readonly outcome: WhyOutcome;
  /** How the answer differs from what the check declares. */
  readonly problem: string | undefined;
}

/** @param cause `type/name`, perhaps with a field, or a part of a command or of a finding */
function names({ roots, steps }: Explanation, cause: string): boolean {
  const [, label, wanted] = /^([a-z]+\/\S+)(?: (\.\S+))?$/i.exec(cause) ?? [];
  if (!label) {
    const refused = steps.filter(({ kind }) => kind === "action");
    return (
      [...roots, ...refused].some(({ command }) => command?.includes(cause)) ||
      steps.some(({ kind, text }) => kind === "finding" && text.en.includes(cause))
    );
  }
  return roots.some(
    ({ object, field }) =>
      `${object?.kind}/${object?.name}`.toLowerCase() === label.toLowerCase() &&
      (!wanted || (field !== undefined && overlaps(field, wanted))),
  );
}

/** The first command that the answer attributes to the asker, although the check has not run its program. */
function misattributed({ steps }: Explanation, asked: readonly string[]): string | undefined {
  const typed = asked.join(" ");
  const isTyped = (command: string) => command.split(" ", 2).every((word) => typed.includes(word));
  return steps.find(
    ({ component, command }) => component?.id === "you" && command && !isTyped(command),
  )?.command;
}

/** @param explanation undefined if `why` has refused the question */
export function judge(explanation: Explanation | undefined, check: WhyCheck): Judgment {
  const { ask, reaches, inconclusive } = check;
  if (!ask || !reaches)
    return {
      outcome: "inconclusive",
      problem: "`why` needs both `ask` and `reaches`, in the mission or in this cause",
    };
  if (!explanation || explanation.isSilent || !names(explanation, reaches)) {
    const misleads =
      explanation &&
      !explanation.isSilent &&
      (explanation.isComplete || explanation.roots.some(({ isCertain }) => isCertain));
    return {
      outcome: misleads ? "wrong" : "inconclusive",
      problem: `its answer does not lead to ${reaches}`,
    };
  }
  const command = misattributed(explanation, ask);
  if (command) return { outcome: "wrong", problem: `it says "You ran" of \`${command}\`` };
  if (explanation.isComplete)
    return {
      outcome: "reached",
      problem: inconclusive ? "its answer is complete, so remove `inconclusive`" : undefined,
    };
  return {
    outcome: "inconclusive",
    problem: inconclusive
      ? undefined
      : "it says that a part of the chain is unknown. If the cluster cannot know it, set `inconclusive: true`",
  };
}
