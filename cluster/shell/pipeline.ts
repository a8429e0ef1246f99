import type { Script } from "./parser";
import { Pipe } from "./pipe";
import { CommandError, type Streams } from "./process";
import type { ProcessOptions } from "./shell-process";

/** The most commands in pipelines that run at the same time. */
const maxStages = 100;

/** Runs a pipeline's commands at the same time, and returns its exit status. */
export async function runPipeline(
  items: readonly Script[],
  streams: Streams,
  { pace, signals, stages, state }: ProcessOptions,
  runInSubshell: (item: Script, streams: Streams) => Promise<number>,
): Promise<number> {
  if (stages.running + items.length > maxStages)
    throw new CommandError("can't fork: too many processes", 2);
  stages.running += items.length;
  const pipes = items.slice(1).map(() => new Pipe(signals));
  const results = await Promise.allSettled(
    items.map(async (item, i) => {
      const input = pipes[i - 1];
      const output = pipes[i];
      const stdout = (text: string) => (pace.charge(1 + text.length / 50), output!.write(text));
      try {
        return await runInSubshell(item, {
          ...streams,
          ...(input && { readLine: () => input.readLine(), isTerminal: false }),
          ...(output && { stdout }),
        });
      } finally {
        stages.running--;
        input?.closeReader();
        output?.closeWriter();
      }
    }),
  );
  const codes = results.map((result) => {
    if (result.status === "rejected") throw result.reason;
    return result.value;
  });
  state.values.set("PIPESTATUS", codes.map(String));
  return (state.options.has("pipefail") ? codes.filter(Boolean) : codes).at(-1) ?? 0;
}
