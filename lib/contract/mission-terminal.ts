/** Decides which missions `reconcile cluster --mission` can play. */
import { hasBug, type Mission } from "./mission";

export type TerminalObstacle = "exam" | "try-it" | "source" | "output" | "files";

const celString = /"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'/g;

/** Why a real client cannot complete the mission. The cluster sees a client's requests, but not its command lines, output or files. */
export function terminalObstacle(mission: Mission): TerminalObstacle | undefined {
  const { goals, rules, review, causes } = mission;
  if (mission.examOnly) return "exam";
  if (mission.kind === "try-it") return "try-it";
  if (hasBug(mission)) return "source";
  const expressions = [
    ...[...goals, ...rules, ...(review?.checks ?? [])].map(({ check }) => check),
    ...[mission, ...causes].flatMap(({ events }) => events.map(({ when }) => when)),
    // String literals are emptied, so that a word inside one is not taken for a variable.
  ].map((source = "") => source.replace(celString, '""'));
  const uses = (name: RegExp) => expressions.some((source) => name.test(source));
  const isAboutCommands = goals.some(({ ran, output }) => (ran ?? output) !== undefined);
  if (isAboutCommands || uses(/(?<!\.\??)\boutput\b/)) return "output";
  return uses(/\bfile\s*\(/) ? "files" : undefined;
}
