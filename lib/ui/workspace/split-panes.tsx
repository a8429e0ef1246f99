"use client";
import { PanelLeftOpen, PanelRightOpen } from "lucide";
import { useTranslations } from "next-intl";
import type { ReactNode } from "react";
import { Panel } from "react-resizable-panels";
import { Icon } from "@/lib/ui/primitives/icon";
import { Column, type PanesProps } from "./column";
import { useWorkspace } from "./context";
import type { ColumnName } from "./pane-state";
import styles from "./panes.module.css";
import { Divider, RememberedGroup } from "./remembered-group";
import { useLayout } from "./use-layout";

/** A panel that is not `open` gets its size from the style sheet. Its group keeps the old size for when it opens again. */
type Fold = "open" | "collapsed" | "absent";

/**
 * The columns, each at the workspace's full height. At 1366 pixels, a line of code has room for
 * 100 characters. Browsers have stored sizes under the ids of these groups and panels, so the ids
 * must stay.
 */
export function SplitPanes(props: PanesProps): ReactNode {
  const t = useTranslations("workspace.pane");
  const { collapsed, maximized, columnOf } = useWorkspace();
  const isWide = useLayout() === "wide";
  const largest = maximized && columnOf(maximized);
  const foldOf = (column: ColumnName): Fold => {
    if (column === "results" && !isWide) return "absent";
    return collapsed.includes(column) ? "collapsed" : "open";
  };
  const isFixed = (column: ColumnName): boolean =>
    largest !== undefined || foldOf(column) !== "open";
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
        disabled={isFixed("instructions")}
      >
        <Panel id="instructions" minSize="18rem" data-fold={foldOf("instructions")}>
          {frame("instructions")}
        </Panel>
        <Divider label={t("resizeLeft")} disabled={isFixed("instructions")} />
        <Panel id="editor" minSize="30rem">
          <RememberedGroup id="docked" sizes={{ work: 63, dock: 37 }} disabled={isFixed("results")}>
            <Panel id="work" minSize="15rem">
              {frame("editor")}
            </Panel>
            <Divider label={t("resizeRight")} disabled={isFixed("results")} />
            <Panel id="dock" minSize="14rem" data-fold={foldOf("results")}>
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
  const t = useTranslations("workspace.pane");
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
      aria-label={t("expand", { pane: t(pane) })}
      onClick={expand}
    >
      <Icon of={column === "results" ? PanelRightOpen : PanelLeftOpen} size={16} />
      <span>{t(pane)}</span>
    </button>
  );
}
