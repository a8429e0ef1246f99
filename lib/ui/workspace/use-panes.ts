"use client";
import { useCallback, useReducer } from "react";
import { type PaneName, paneNames, type WorkspaceValue } from "./context";
import {
  type ColumnName,
  findColumn,
  findFrontPane,
  initialPanes,
  paneReducer,
  type PaneState,
} from "./pane-state";
import { useLayout } from "./use-layout";

export interface PaneControl extends PaneState {
  /** The pane in front in the first column, which is the only one on a small screen. */
  readonly pane: PaneName;
  readonly columnOf: (pane: PaneName) => ColumnName;
  readonly frontOf: (column: ColumnName) => PaneName;
  /** Brings a pane to the front, expands its column, and restores another that is maximized. */
  readonly showPane: (pane: PaneName) => void;
  /** Collapses a pane's column, and moves the focus to the button that expands it. */
  readonly collapse: (pane: PaneName) => void;
  readonly toggleMaximized: (pane: PaneName) => void;
}

/** Which panes are visible. A single column is never collapsed or maximized. */
export function usePanes(): PaneControl {
  const [state, change] = useReducer(paneReducer, initialPanes);
  const layout = useLayout() ?? "side";
  const isTabs = layout === "tabs";
  const columnOf = (pane: PaneName): ColumnName => findColumn(pane, layout);
  const frontOf = (column: ColumnName): PaneName => findFrontPane(state, column, layout);
  return {
    pane: frontOf("instructions"),
    recent: state.recent,
    columnOf,
    frontOf,
    collapsed: isTabs ? [] : state.collapsed,
    maximized: isTabs ? undefined : state.maximized,
    showPane: useCallback((pane) => change({ type: "show", pane, layout }), [layout]),
    collapse(pane) {
      if (isTabs) return;
      change({ type: "collapse", pane, layout });
      requestAnimationFrame(() => document.getElementById(`expand-${columnOf(pane)}`)?.focus());
    },
    toggleMaximized(pane) {
      if (!isTabs) change({ type: "toggle-maximized", pane, layout });
    },
  };
}

/** The panes that have something to show. */
export function presentPanes({ dock }: WorkspaceValue): PaneName[] {
  return paneNames.filter((pane) => pane !== "dock" || dock.shown !== undefined);
}
