/** The process that reads one spreadsheet and exits. It is bundled to build/roster/reader.mjs. */
import { runInNewContext } from "node:vm";
import { Problem, type ProblemCode } from "@/lib/i18n/problem";
import { parseScoreFile, type ScoreChoices, type ScoreFile } from "./scores";
import { parseRoster, type Roster, type RosterChoices } from "./roster";

export type ReaderJob = { readonly bytes: Uint8Array } & (
  | { readonly kind: "roster"; readonly choices: RosterChoices }
  | { readonly kind: "scores"; readonly choices: ScoreChoices }
);

export type ReaderRequest = ReaderJob & { readonly timeoutMs: number };

export type ReaderResponse =
  | { readonly content: Roster | ScoreFile }
  | { readonly code: ProblemCode; readonly details?: Problem["details"] };

function respond({ kind, bytes, choices, timeoutMs }: ReaderRequest): ReaderResponse {
  const parse = () =>
    kind === "roster" ? parseRoster(bytes, choices) : parseScoreFile(bytes, choices);
  try {
    // This timeout interrupts synchronous code, and still does so if the web process has died.
    return { content: runInNewContext("parse()", { parse }, { timeout: timeoutMs }) };
  } catch (error) {
    if (error instanceof Problem) return { code: error.code, details: error.details };
    if ((error as NodeJS.ErrnoException).code === "ERR_SCRIPT_EXECUTION_TIMEOUT")
      return { code: "roster-too-complex" };
    return { code: "roster-unreadable", details: { reason: String(error).slice(0, 200) } };
  }
}

process.once("message", (request: ReaderRequest) => {
  process.send?.(respond(request), () => process.exit());
});
