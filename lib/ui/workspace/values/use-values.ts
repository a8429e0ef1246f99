"use client";
import { useCallback, useMemo, useState } from "react";
import type { CodeLine } from "@/lib/contract/coverage";
import type { Inspect } from "@/lib/contract/inspection";
import { getInspector, type TestInspector } from "@/lib/ui/values/test-inspector";
import { followLine } from "../debug/follow-line";
import type { Dock, DockedTest } from "../dock/use-dock";
import type { Navigation } from "../use-navigation";
import type { PaneControl } from "../use-panes";

export type SelectedTest = Pick<DockedTest, "test" | "run">;

/** The selected test is the dock's or, if the results were shown later, their last opened. */
export interface Values {
  /** It is undefined while no visible test is selected. */
  readonly inspector: TestInspector | undefined;
  /** Selects a test until the returned function is called. */
  readonly select: (test: SelectedTest) => () => void;
  /** Whether the dock shows the selected test's values. */
  readonly isShown: boolean;
  /** The line whose values are shown, in the code that ran. */
  readonly picked: CodeLine | undefined;
  readonly pick: (line: CodeLine) => void;
  /** Opens the values of a test, by default the selected one. The view can choose the line. */
  readonly show: (line: CodeLine | undefined, test?: SelectedTest) => void;
  readonly showAtCursor: () => void;
}

export function useValues(
  inspect: Inspect,
  dock: Dock,
  { recent }: PaneControl,
  { activePath, editorRef }: Navigation,
): Values {
  const [opened, setOpened] = useState<readonly SelectedTest[]>([]);
  const [pick, setPick] = useState<CodeLine & { readonly text: string }>();
  const docked = recent.indexOf("dock") < recent.indexOf("results") ? dock.shown : undefined;
  const selected = docked ?? opened.at(-1);
  const result = selected?.run.tests.find(({ id, hidden }) => id === selected.test && !hidden);

  const text = pick && selected?.run.files[pick.file];
  const picked = useMemo(() => {
    if (!pick || text === undefined) return pick;
    return followLine({ ...pick, column: 1 }, pick.text, text) ?? pick;
  }, [pick, text]);

  function pickLine(at: CodeLine | undefined, test = selected): void {
    setPick(at && { file: at.file, line: at.line, text: test?.run.files[at.file] ?? "" });
  }
  function show(at: CodeLine | undefined, test = selected): void {
    if (!test) return;
    pickLine(at, test);
    dock.open({ view: "values", test: test.test, run: test.run });
  }
  return {
    inspector:
      selected &&
      result &&
      getInspector(selected.run.tools?.inspect ?? inspect, { ...selected.run, result }),
    select: useCallback((test) => {
      setOpened((tests) => [...tests, test]);
      return () => setOpened((tests) => tests.filter((each) => each !== test));
    }, []),
    isShown: docked?.view === "values",
    picked,
    pick: (at) => pickLine(at),
    show,
    showAtCursor: () => show({ file: activePath, line: editorRef.current?.cursor()?.line ?? 1 }),
  };
}
