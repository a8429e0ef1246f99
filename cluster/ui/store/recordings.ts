/** Functions that inspect and compare the inputs of recordings. */
import type { Recording } from "@/lib/contract/recording";

type Inputs = Pick<Recording, "inputs">;

export const sameInputs = (a: Inputs, b: Inputs): boolean =>
  JSON.stringify(a.inputs) === JSON.stringify(b.inputs);

/** Whether the student has done anything. The page itself saves the files at time 0. */
export const hasInput = ({ inputs }: Inputs): boolean =>
  inputs.some(({ type, at }) => type !== "save" || at > 0);

/** The lines that were typed into the terminal. */
export const commandsOf = ({ inputs }: Inputs): string[] =>
  inputs.flatMap((input) => (input.type === "run" ? input.lines.filter(Boolean) : []));

/** Whether `later` has all of `earlier` and more. A recording's last save may be replaced by a newer one. */
export function isAhead(later: Inputs, earlier: Inputs): boolean {
  const last = earlier.inputs.at(-1);
  const count = earlier.inputs.length;
  const stableCount = last?.type === "save" ? count - 1 : count;
  const stableInputs = ({ inputs }: Inputs): Inputs => ({ inputs: inputs.slice(0, stableCount) });
  const hasMore =
    later.inputs.length > count || (later.inputs[count - 1]?.at ?? 0) > (last?.at ?? 0);
  return hasInput(later) && hasMore && sameInputs(stableInputs(later), stableInputs(earlier));
}
