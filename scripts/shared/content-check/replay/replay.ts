import { errorAt, type ContentIssue } from "@/lib/content/issues/issue";
import { explainWrongAnswer } from "@/lib/content/check/prediction-result";
import type { ReplayedCommand } from "@/lib/content/document/replayed-commands";
import { matchesOutput } from "./output";

/** A shell on a cluster. */
export interface Terminal {
  /** The cluster, as a message names it. */
  readonly name: string;
  /** The longest wait for the cluster to reach a state, in its own milliseconds. */
  readonly patience: number;
  /** Resolves to the command's output and errors, or rejects with {@link InterruptedCommandError}. */
  run(command: ReplayedCommand): Promise<string>;
  sleep(ms: number): Promise<void>;
}

/** The terminal had to interrupt a command. */
export class InterruptedCommandError extends Error {
  /** The command's output before it was interrupted. */
  readonly output: string;

  constructor(message: string, output: string) {
    super(message);
    this.output = output;
  }
}

/** These change nothing, so they can be repeated until the controllers have caught up. */
const readOnly = /^kubectl (?:(?:-n \S+|--\S+) )*(?:get|describe|logs|events|auth|top)\b/;

/** Runs a lesson's commands in order, and reports each one whose output differs from the lesson's or disproves a prediction. */
export async function replay(
  file: string,
  commands: readonly ReplayedCommand[],
  terminal: Terminal,
): Promise<ContentIssue[]> {
  const issues: ContentIssue[] = [];
  for (const step of commands) {
    const { output, proves } = step;
    // After one difference, later ones are likely, and waiting for each would take minutes.
    const patience = issues.length === 0 ? terminal.patience : terminal.patience / 20;
    let actual: string;
    try {
      actual = await outputOf(step, terminal, patience);
    } catch (error) {
      if (!(error instanceof InterruptedCommandError)) throw error;
      // A transcript may show a command that hangs, but a proof would run in a state that a reader never sees.
      if (commands.slice(commands.indexOf(step)).some((later) => later.proves)) {
        const message = `${error.message}\n$ ${step.command}`;
        return [...issues, errorAt("prediction-unproven", file, step.line, message)];
      }
      actual = error.output;
    }
    const problem = proves && explainWrongAnswer(proves, actual);
    if (problem) {
      issues.push(
        errorAt("prediction-unproven", file, step.line, `<Predict> "${proves.id}": ${problem}`),
      );
    }
    if (output === undefined || matchesOutput(output, actual)) continue;
    const message = `${terminal.name} prints something else. Correct the command or its output:\n$ ${step.command}\n${actual.trimEnd()}`;
    issues.push(errorAt("output-differs", file, step.line, message));
  }
  return issues;
}

/** Runs a command. One that only reads is repeated until it prints the lesson's output, for at most `patience` ms. */
async function outputOf(
  step: ReplayedCommand,
  terminal: Terminal,
  patience: number,
): Promise<string> {
  const { command, output = "" } = step;
  const deadline = readOnly.test(command) && output ? patience : 0;
  let actual = await terminal.run(step);
  for (let waited = 0; waited < deadline && !matchesOutput(output, actual);) {
    const pause = Math.min(Math.max(waited, 100), 2_000);
    await terminal.sleep(pause);
    waited += pause;
    actual = await terminal.run(step);
  }
  return actual;
}
