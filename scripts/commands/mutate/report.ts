import type { LabManifest } from "@/lib/contract/lab";
import type { Change } from "../../shared/mutations/changes";
import type { MutationResults } from "./run";
import { listFile, type SurvivorList } from "../../shared/mutations/survivors";

export interface MutationReport {
  readonly lines: readonly string[];
  /** Whether every survivor is listed, and every entry of the list survives. */
  readonly ok: boolean;
}

/** The kind of test that has caught a change, if any. An earlier stage counts as its own. */
export function findCatcher(
  { tests }: Pick<LabManifest, "tests">,
  { laterStages = [] }: Change,
  outcome: MutationResults[string] | undefined,
): "own-stage" | "later-stage" | "hidden" | undefined {
  const test = tests.find(({ id }) => id === outcome?.test);
  if (!test) return undefined;
  if (test.hidden) return "hidden";
  return laterStages.includes(test.group) ? "later-stage" : "own-stage";
}

export function mutationReport(
  { id: lab, tests }: Pick<LabManifest, "id" | "tests">,
  changes: readonly Change[],
  outcomes: MutationResults,
  { entries, problems }: SurvivorList,
): MutationReport {
  const survivors = changes.filter(({ id }) => outcomes[id]?.passed);
  const unlisted = survivors.filter(({ id }) => !entries.has(id));
  const listCaughtBy = (kind: ReturnType<typeof findCatcher>): Change[] =>
    changes.filter((change) => findCatcher({ tests }, change, outcomes[change.id]) === kind);
  const stale = [...entries]
    .filter(([id]) => outcomes[id]?.passed === false)
    .map(
      ([id, { line }]) =>
        `${listFile}:${line} lists a change that ${outcomes[id]?.test ?? "loading"} catches. Delete the line.`,
    );
  const countListed = (kind: string) =>
    survivors.filter(({ id }) => entries.get(id)?.kind === kind).length;
  const formatChange = ({ file, line, id }: Change) =>
    `labs/${lab}/solution/${file}:${line}  ${id}`;
  return {
    lines: [
      ...section(
        "Only a hidden test catches these. If a student is likely to make the mistake, add a visible test:",
        listCaughtBy("hidden").map(formatChange),
      ),
      ...section(
        "Only a later stage catches these, so a student passes a stage with the mistake. If that stage's task asks for the behavior, test it there:",
        listCaughtBy("later-stage").map(
          (change) => `${formatChange(change)}  (${outcomes[change.id]?.test})`,
        ),
      ),
      ...section(
        `These pass all tests. Add a test, simplify the reference, or copy the text after the line number into labs/${lab}/${listFile} and append " -- same: <reason>" or " -- open: <reason>":`,
        unlisted.map(formatChange),
      ),
      ...section(`Problems in labs/${lab}/${listFile}:`, [...problems, ...stale]),
      `${lab}: ${changes.length} changes, ${changes.length - survivors.length} caught, ${countListed("same")} listed as same, ${countListed("open")} listed as open, ${unlisted.length} not listed`,
    ],
    ok: unlisted.length + problems.length + stale.length === 0,
  };
}

function section(heading: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : [heading, ...lines.map((line) => `  ${line}`), ""];
}

/** Redraws one line of a terminal. Prints nothing into a file or a pipe. */
export function showProgress(
  stream: NodeJS.WriteStream,
  lab: string,
  done: number,
  total: number,
): void {
  if (!stream.isTTY) return;
  stream.cursorTo(0);
  stream.clearLine(0);
  const bar = "#".repeat(Math.floor((30 * done) / total)).padEnd(30, "-");
  if (done < total) stream.write(`${lab} [${bar}] ${done}/${total}`);
}
