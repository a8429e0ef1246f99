import { parseScript, ShellSyntaxError, type Script } from "./parser";
import { Interrupted, limited, type Streams } from "./process";
import type { ProcessOptions } from "./shell-process";

/** Runs each command on standard input as soon as it is complete. On a terminal, it prompts. */
export async function readCommands(
  { host, state, pace, signals }: ProcessOptions,
  streams: Streams,
  run: (script: Script) => Promise<number>,
): Promise<number> {
  for (let source = ""; ;) {
    try {
      if (streams.isTerminal && !host.terminal)
        streams.stderr(source ? "> " : `${state.directory || "/"} # `);
      else if (streams.isTerminal) host.terminal?.onPrompt?.(state.directory, source !== "");
      const line = await streams.readLine();
      if (line === undefined && source === "") return state.status;
      source = limited(source + (line ?? ""));
      pace.charge(source.length / 10);
      const script = parseUnlessIncomplete(source, line === undefined);
      if (!script) continue;
      source = "";
      await run(script);
    } catch (error) {
      if (!streams.isTerminal || signals.isKilled) throw error;
      if (error instanceof ShellSyntaxError) streams.stderr(`sh: ${error.message}\n`);
      else if (!(error instanceof Interrupted)) throw error;
      state.status = error instanceof Interrupted ? 130 : 2;
      source = "";
    }
  }
}

function parseUnlessIncomplete(source: string, isLastLine: boolean): Script | undefined {
  try {
    // A backslash at the end of the line continues it, though the line break follows.
    return parseScript(isLastLine ? source : source.replace(/\\\n$/, "\\"));
  } catch (error) {
    if (error instanceof ShellSyntaxError && error.isIncomplete && !isLastLine) return undefined;
    throw error;
  }
}
