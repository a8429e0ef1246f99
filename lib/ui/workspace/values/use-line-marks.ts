"use client";
import { openProblemFiles } from "@/lib/contract/open-problem";
import type { TestInspector } from "@/lib/ui/values/test-inspector";
import { type LineMarks, useCoverage } from "@/lib/ui/values/use-inspector";
import { useHasText, useWorkspace } from "../context";
import type { WorkspaceLab } from "../types";

/** Lists the student's files that the tests run. They run an open problem's starter instead. */
export function listProbedFiles(lab: WorkspaceLab): string[] {
  const own = lab.files.filter(({ readonly }) => !readonly).map(({ path }) => path);
  return own.filter((path) => !openProblemFiles(lab).includes(path));
}

/** The selected test's inspector, unless the code has been edited since its run. */
export function useCurrentInspector(): TestInspector | undefined {
  const { values, files } = useWorkspace();
  const isCurrent = useHasText(files, values.inspector?.test.files ?? {});
  return isCurrent ? values.inspector : undefined;
}

/** The selected test's marks in a file, for either editor. */
export function useLineMarks(file: string): LineMarks {
  const { values, run, lab } = useWorkspace();
  const current = useCurrentInspector();
  const inspector = listProbedFiles(lab).includes(file) ? current : undefined;
  // The marks cost a run of the test. They must not slow another run, or repeat a hang unasked.
  const isCheap = run.state.phase !== "running" && inspector?.test.result.status !== "not-run";
  const lines = useCoverage(isCheap || values.isShown ? inspector : undefined, file);
  const follows = inspector !== undefined && values.isShown;
  const picked = follows && values.picked?.file === file ? values.picked.line : undefined;
  return {
    lines,
    picked,
    pick: inspector && ((line) => values.show({ file, line })),
    onCursor(line) {
      if (follows && line !== picked) values.pick({ file, line });
    },
  };
}
