import { type PaneName, paneNames } from "./context";
import type { Layout } from "./use-layout";

/** A column shows one of its panes at a time. It has the name of its first pane. */
export type ColumnName = Exclude<PaneName, "dock">;

export interface PaneState {
  /** All panes, starting with the one that was shown last. */
  readonly recent: readonly PaneName[];
  readonly collapsed: readonly ColumnName[];
  /** The pane whose column fills the workspace. */
  readonly maximized: PaneName | undefined;
}

export interface PaneAction {
  readonly type: "show" | "toggle-maximized" | "collapse";
  readonly pane: PaneName;
  readonly layout: Layout;
}

export const initialPanes: PaneState = {
  recent: paneNames,
  collapsed: [],
  maximized: undefined,
};

export function findColumn(pane: PaneName, layout: Layout): ColumnName {
  if (layout === "tabs") return "instructions";
  if (pane === "instructions" || pane === "editor") return pane;
  return layout === "side" ? "instructions" : "results";
}

export function findFrontPane({ recent }: PaneState, column: ColumnName, layout: Layout): PaneName {
  return recent.find((pane) => findColumn(pane, layout) === column) ?? column;
}

export function paneReducer(state: PaneState, { type, pane, layout }: PaneAction): PaneState {
  const column = findColumn(pane, layout);
  const others = state.collapsed.filter((name) => name !== column);
  if (type === "collapse")
    return { ...state, collapsed: [...others, column], maximized: undefined };
  const wasMaximized = state.maximized && findColumn(state.maximized, layout) === column;
  const isMaximized = type === "toggle-maximized" ? !wasMaximized : wasMaximized;
  return {
    recent: [...new Set([pane, ...state.recent])],
    collapsed: others,
    maximized: isMaximized ? pane : undefined,
  };
}
