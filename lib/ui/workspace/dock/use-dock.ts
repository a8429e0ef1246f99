"use client";
import { useCallback, useRef, useState } from "react";
import { hasScratch } from "@/lib/contract/scratch-test";
import type { ShownRun } from "../debug/context";
import type { PaneControl } from "../use-panes";

export type DockView = "values" | "trace" | "source";

/** The test that the dock shows. */
export interface DockedTest {
  readonly view: DockView;
  readonly test: string;
  readonly run: ShownRun;
}

/** The pane beside the code, with one test's values, trace and source. */
export interface Dock {
  /** Undefined while the dock is closed. */
  readonly shown: DockedTest | undefined;
  /** Opens the dock, and moves the focus into it. */
  readonly open: (docked: DockedTest) => void;
  readonly showView: (view: DockView) => void;
  /** Shows the same test in another run, unless that run did not get to it. */
  readonly follow: (run: ShownRun) => void;
  /** Closes the dock, and returns the focus to where it was, or else to the results. */
  readonly close: () => void;
}

export function useDock({ showPane, maximized, toggleMaximized }: PaneControl): Dock {
  const [shown, setShown] = useState<DockedTest>();
  const opener = useRef<Element>(null);
  return {
    shown,
    open(docked) {
      if (!document.activeElement?.closest("#workspace-dock"))
        opener.current = document.activeElement;
      setShown(docked);
      showPane("dock");
      requestAnimationFrame(() => document.getElementById("workspace-dock")?.focus());
    },
    showView: (view) => setShown(shown && { ...shown, view }),
    follow: useCallback((run) => {
      const hasRun = (test: string): boolean =>
        run.stop?.test === test ||
        run.tests.some(({ id, status }) => id === test && status !== "not-run");
      // A scratch test has the id of its original, but is another test.
      const isSameTest = (docked: DockedTest): boolean =>
        hasRun(docked.test) && hasScratch(docked.run.files) === hasScratch(run.files);
      setShown((docked) => (docked && isSameTest(docked) ? { ...docked, run } : docked));
    }, []),
    close() {
      setShown(undefined);
      if (maximized) toggleMaximized(maximized);
      showPane("results");
      requestAnimationFrame(() => {
        const results = document.getElementById("workspace-results");
        if (opener.current instanceof HTMLElement) opener.current.focus();
        const isBack = document.activeElement?.closest("#workspace-results, #workspace-editor");
        if (!isBack) results?.focus();
      });
    },
  };
}
