"use client";
import type { ReactNode } from "react";
import type { Position, TestReport } from "@/lib/contract/report";
import { ConsoleView } from "@/lib/ui/values/console-view";
import { mayHavePrinted } from "@/lib/ui/values/inspected-test";
import { getInspector } from "@/lib/ui/values/test-inspector";
import { useWorkspace } from "../context";
import { useDebugTools } from "../debug/context";
import { followLine } from "../debug/follow-line";
import { useValueWords } from "./use-value-words";

interface Props {
  readonly result: TestReport;
  /** The open problem has another seed than the run that is shown. */
  readonly seed?: number;
}

/** A test's console output, with a link to each line. */
export function TestConsole({ result, seed }: Props): ReactNode {
  const { services, files, goTo } = useWorkspace();
  const { shown } = useDebugTools();
  const words = useValueWords();
  const test = shown && { ...shown, seed: seed ?? shown.seed, result };
  if (!test || !mayHavePrinted(test)) return null;

  const goToLine = (at: Position): void => {
    const moved = followLine(at, test.files[at.file] ?? "", files.get()[at.file] ?? "");
    goTo({ ...(moved ?? at), column: 1 });
  };
  return (
    <ConsoleView
      inspector={getInspector((test.tools ?? services.debugging).inspect, test)}
      words={words}
      renderPlace={(at) => (
        <button type="button" onClick={() => goToLine(at)}>
          {at.file}:{at.line}
        </button>
      )}
    />
  );
}
