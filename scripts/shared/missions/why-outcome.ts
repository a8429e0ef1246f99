import type { Explanation } from "@/cluster/tools/why/explanation";
import { overlaps } from "@/cluster/tools/why/fields";
import type { WhyCheck } from "@/lib/contract/mission";

/** @param cause `type/name`, perhaps with a field, or a part of a command or of a finding */
function namesCause({ roots, steps }: Explanation, cause: string): boolean {
  const [, label, wantedField] = /^([a-z]+\/\S+)(?: (\.\S+))?$/i.exec(cause) ?? [];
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
      (!wantedField || (field !== undefined && overlaps(field, wantedField))),
  );
}

/** The first command that the answer attributes to the asker, although the check has not run its program. */
function findMisattributedCommand(
  { steps }: Explanation,
  asked: readonly string[],
): string | undefined {
  const typed = asked.join(" ");
  const isTyped = (command: string) => command.split(" ", 2).every((word) => typed.includes(word));
  return steps.find(
    ({ component, command }) => component?.id === "you" && command && !isTyped(command),
  )?.command;
}

/**
 * Returns how the answer differs from what the check declares, if it does.
 * @param explanation undefined if `why` has refused the question
 */
export function problemOf(
  explanation: Explanation | undefined,
  check: WhyCheck,
): string | undefined {
  const { ask, reaches, inconclusive } = check;
  if (!ask || !reaches)
    return "`why` needs both `ask` and `reaches`, in the mission or in this cause";
  if (!explanation || explanation.isSilent || !namesCause(explanation, reaches))
    return `its answer does not lead to ${reaches}`;
  const command = findMisattributedCommand(explanation, ask);
  if (command) return `it says "You ran" of \`${command}\``;
  if (explanation.isComplete)
    return inconclusive ? "its answer is complete, so remove `inconclusive`" : undefined;
  return inconclusive
    ? undefined
    : "it says that a part of the chain is unknown. If the cluster cannot know it, set `inconclusive: true`";
}
