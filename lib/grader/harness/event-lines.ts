import type { EventLine, Position, TestReport } from "../../contract/report";
import { TestRun } from "./context";
import type { StartOptions } from "./protocol";
import { studentFrames } from "./stack";
import { StackedSimulation } from "./stacked-simulation";

/**
 * Returns a kind of run whose trace comes with the line that caused each event. It is a
 * subclass so that grading does none of this work.
 * @param files the files whose lines count. Of an event's stack, the innermost such line is taken.
 */
export function runWithEventLines(
  files: readonly string[],
  givenLines: StartOptions["givenLines"] = {},
): typeof TestRun {
  return class extends TestRun {
    protected override readonly Traced = StackedSimulation;

    override trace(room: number): Pick<TestReport, "trace" | "traceFocus" | "traceLines"> {
      const shown = super.trace(room);
      const sim = this.sims.ofCase(this.difference);
      if (!shown.trace || !(sim instanceof StackedSimulation)) return shown;
      const lines = new Map<string, { at: Position; events: number[] }>();
      for (const { id } of shown.trace.events) {
        const frames = studentFrames(sim.errorAt(id), this.sources);
        const at = frames.find(
          ({ file, line }) => files.includes(file) && !givenLines[file]?.includes(line),
        );
        if (!at) continue;
        const key = `${at.file}:${at.line}`;
        const line = lines.get(key) ?? { at, events: [] };
        lines.set(key, line);
        line.events.push(id);
      }
      return { ...shown, traceLines: [...lines.values()] satisfies EventLine[] };
    }
  };
}
