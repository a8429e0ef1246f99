import type { Random } from "@/lib/sim/capabilities";
import type { Inspection, Watch } from "../../contract/inspection";
import type { Report, SourceFiles, TestReport } from "../../contract/report";
import type { StartOptions } from "../harness/protocol";
import type { Outline } from "./outline";

export type RunChoices = Pick<StartOptions, "only" | "verbose" | "linesOf">;

/** Runs visible tests in a sandbox. */
export type RunTests = (files: SourceFiles, choices: RunChoices) => Promise<Report>;

/** The material from which each kind of question is made. */
export interface QuestionMaterial {
  readonly files: SourceFiles;
  /** The paths of the files that the student wrote. */
  readonly ownFiles: readonly string[];
  readonly outline: Outline;
  /** The results of the tests that the unchanged code passes. */
  readonly passed: readonly TestReport[];
  readonly random: Random;
  /** Runs those tests, unless `only` names others. Rejects if the sandbox fails. */
  run(files: SourceFiles, choices?: RunChoices): Promise<Report>;
  /** Runs those tests on the unchanged code, with probes. Rejects if the sandbox fails. */
  watch(watch: Watch): Promise<Inspection>;
}

export interface CodeLine {
  /** A line that a change adds has no number. */
  readonly number?: number;
  readonly text: string;
  readonly sign?: "-" | "+";
}

const maxLineLength = 400;

/** Some lines of a text, counted from 1 as the compiler counts them. */
export function codeLines(text: string, first: number, last: number): CodeLine[] {
  return text
    .split(/\r\n|[\n\r\u2028\u2029]/)
    .slice(first - 1, last)
    .map((line, index) => ({
      number: first + index,
      text: line.length > maxLineLength ? `${line.slice(0, maxLineLength)}…` : line,
    }));
}
