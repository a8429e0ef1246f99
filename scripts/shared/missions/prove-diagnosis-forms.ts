/** Checks that a cause's evidence counts in the forms of output that the solution doesn't use. */
import type { Player } from "@/cluster/session/player";
import { advice, type Finding } from "../checks/finding";
import { nameOf } from "./seeds";

interface OtherCause {
  readonly id: string;
  readonly pattern: RegExp;
}

/** The resource types that these commands read, each with its namespace flag. */
function typesReadBy(commands: readonly string[]): { type: string; scope: string }[] {
  const found = commands.flatMap((line) => {
    const [, types] = /\bkubectl .*?\b(?:get|describe) ([a-z][\w.,]*)/.exec(line) ?? [];
    const [scope = ""] = / (?:-n|--namespace)[ =][\w-]+/.exec(line) ?? [];
    return types?.split(",").map((type) => [type + scope, { type, scope }] as const) ?? [];
  });
  return [...new Map(found).values()];
}

/**
 * These findings are advice, because missions that were written without them must keep passing.
 * @param player one that plays as in an exam, and has not fixed anything
 * @param commands the commands of all causes' solutions that only look at the cluster
 */
export async function formFindings(
  player: Player,
  commands: readonly string[],
  others: readonly OtherCause[],
): Promise<Finding[]> {
  const { mission, evidence: log } = player.attempt;
  const problems: string[] = [];
  async function linesOf(command: string): Promise<string[]> {
    await player.type(command);
    const output = log?.outputs.at(-1);
    const lines = output?.command === command ? output.lines.map((line) => line.trim()) : [];
    for (const { id, pattern } of others) {
      const line = lines.find((one) => pattern.test(one));
      if (line) problems.push(`\`${command}\` prints the evidence of "${id}": ${line}`);
    }
    return lines;
  }

  await linesOf("kubectl get all");
  for (const { type, scope } of typesReadBy(commands)) {
    const get = `kubectl get ${type}${scope}`;
    const table = await linesOf(get);
    // `get all` lists only some types, and prints each as `--show-kind` does.
    const tables = [`${get} --show-kind`, `kubectl get ${type} -A`, `${get} -o wide`];
    const json = `${get} -o json`;
    const outputs = new Map<string, string[]>();
    for (const command of [...tables, json]) outputs.set(command, await linesOf(command));
    // Events are objects of their own, so the JSON of this type doesn't have them.
    const described = (await linesOf(`kubectl describe ${type}${scope}`)).filter(
      (line) => !/^(Normal|Warning)\s/.test(line),
    );
    for (const { id: cause, evidence } of mission.possibleCauses ?? []) {
      if (evidence === undefined || !mission.causes.includes(cause)) continue;
      const pattern = new RegExp(evidence);
      const counts = (line: string): boolean => log?.judge({ cause, line }) === "shown";
      for (const [command, lines] of outputs) {
        const known = command === json ? [...table, ...described] : table;
        const line = known.find((one) => pattern.test(one));
        if (line && !lines.some(counts))
          problems.push(`no line of \`${command}\` counts, although this one does: ${line}`);
      }
    }
  }
  const what = `${nameOf(mission)}: the evidence counts in kubectl's other forms of output`;
  return [advice(what, problems.join("\n    ") || undefined)];
}
