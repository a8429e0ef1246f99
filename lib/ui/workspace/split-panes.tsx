"use client";
import { PanelLeftOpen, PanelRightOpen } from "lucide";
import type { ReactNode } from "react";
import { Panel } from "react-resizable-panels";
import { fill } from "@/lib/i18n/fill";
import { Icon } from "@/lib/ui/primitives/icon";
import { Column, type PanesProps } from "./column";
import { useWorkspace } from "./context";
import type { ColumnName } from "./pane-state";
import { useWords } from "./words";
import styles from "./panes.module.css";
import { Divider, RememberedGroup } from "./remembered-group";
import { useLayout } from "./use-layout";

/** A panel that is not `open` gets its size from the style sheet. Its group keeps the old size for when it opens again. */
type Fold = "open" | "collapsed" | "absent";

/**
 * The code at the workspace's full height, with the other columns beside it. At 1366 pixels, a line
 * of code has room for 100 characters. Browsers have stored sizes under the ids of these groups and
 * panels, so the ids must stay.
 */
export function SplitPanes(props: PanesProps): ReactNode {
  const t = useWords().pane;
  const { collapsed, maximized, columnOf } = useWorkspace();
  const isWide = useLayout() === "wide";

  const largest = maximized && columnOf(maximized);
  const foldOf = (column: ColumnName): Fold => (collapsed.includes(column) ? "collapsed" : "open");
  const left = foldOf("instructions");
  const right = isWide ? foldOf("results") : "absent";
  const isFixed = (fold: Fold): boolean => largest !== undefined || fold !== "open";

  const frame = (column: ColumnName): ReactNode => (
    <>
      {foldOf(column) === "collapsed" && <ExpandButton column={column} />}
      <div
        className={styles.pane}
        hidden={foldOf(column) !== "open"}
        inert={largest !== undefined && largest !== column}
        data-maximized={largest === column || undefined}
      >
        {column === "editor" ? props.contents.editor : <Column name={column} {...props} />}
      </div>
    </>
  );

  return (
    <div className={styles.split}>
      <RememberedGroup
        id={isWide ? "wide.code" : "side"}
        group="side"
        sizes={isWide ? { instructions: 23, editor: 77 } : { instructions: 34, editor: 66 }}
        disabled={isFixed(left)}
      >
        <Panel id="instructions" minSize="18rem" data-fold={left}>
          {frame("instructions")}
        </Panel>
        <Divider label={t.resizeLeft} disabled={isFixed(left)} />
        <Panel id="editor" minSize="30rem">
          <RememberedGroup id="docked" sizes={{ work: 63, dock: 37 }} disabled={isFixed(right)}>
            <Panel id="work" minSize="15rem">
              {frame("editor")}
            </Panel>
            <Divider label={t.resizeRight} disabled={isFixed(right)} />
            <Panel id="dock" minSize="14rem" data-fold={right}>
              {isWide && frame("results")}
            </Panel>
          </RememberedGroup>
        </Panel>
      </RememberedGroup>
    </div>
  );
}

/** All that is left of a collapsed column. */
function ExpandButton({ column }: { readonly column: ColumnName }): ReactNode {
  const t = useWords().pane;
  const { showPane, frontOf } = useWorkspace();
  const pane = frontOf(column);
  function expand(): void {
    showPane(pane);
    requestAnimationFrame(() => document.getElementById(`workspace-${pane}`)?.focus());
  }
  return (
    <button
      type="button"
      id={`expand-${column}`}
      className={styles.expand}
      aria-label={fill(t.expand, { pane: t[pane] })}
      onClick={expand}
    >
      <Icon of={column === "results" ? PanelRightOpen : PanelLeftOpen} size={16} />
      <span>{t[pane]}</span>
    </button>
  );
}
