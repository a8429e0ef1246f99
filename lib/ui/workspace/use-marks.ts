"use client";
import { useMemo } from "react";
import type { SourceFiles, Stop } from "@/lib/contract/report";
import type { InspectedTest } from "@/lib/ui/values/test-inspector";
import { followLine } from "./debug/follow-line";
import type { Mark } from "./editor/types";
import type { EditorFiles } from "./file-store";
import { failureMarks } from "./results/marks";
import type { WorkspaceLab } from "./types";
import { useLocale } from "./words";

/**
 * The editor's marks: the lines that the open failure names, and that of the last run's stop.
 * @param selected the test whose details are open
 */
export function useMarks(
  lab: WorkspaceLab,
  files: EditorFiles,
  selected: InspectedTest | undefined,
  stop: Stop | undefined,
  lastFiles: SourceFiles | undefined,
): readonly Mark[] {
  const locale = useLocale();
  return useMemo(() => {
    const { id, failure } = selected?.result ?? {};
    const title = lab.tests.find((test) => test.id === id)?.title;
    const shown = title && failure && { title, failure };
    const ranWith = selected?.files ?? lastFiles ?? {};
    const marks = failureMarks(shown, selected ? selected.stop : stop, (text) => text[locale]);
    // A failure may be opened after an edit. From then on, the editor moves its marks.
    return marks.flatMap((mark) => {
      const at = followLine(mark, ranWith[mark.file] ?? "", files.shown(mark.file));
      return at ? { ...mark, ...at } : [];
    });
  }, [lab, files, selected, stop, lastFiles, locale]);
}
