"use client";
import { Tabs } from "@base-ui/react/tabs";
import type { ReactNode } from "react";
import { classNames } from "@/lib/ui/primitives/class-names";
import { useWords } from "./words";
import tabStyles from "@/lib/ui/primitives/tabs.module.css";
import { type GuideTab, type PaneName, useWorkspace } from "./context";
import { PaneButtons } from "./pane-buttons";
import type { ColumnName } from "./pane-state";
import styles from "./panes.module.css";
import { presentPanes } from "./use-panes";

export interface PanesProps {
  readonly contents: Readonly<Partial<Record<PaneName, ReactNode>>>;
  /** The tabs that stand for the instructions. */
  readonly guideTabs: readonly GuideTab[];
}

/** The panes that share a column, with one row of tabs. */
export function Column({
  name,
  contents,
  guideTabs,
}: PanesProps & { readonly name: ColumnName }): ReactNode {
  const t = useWords();
  const workspace = useWorkspace();
  const { columnOf, frontOf, showPane, guideTab, showGuide, help } = workspace;
  const panes = presentPanes(workspace).filter((pane) => columnOf(pane) === name);
  const front = frontOf(name);
  const tabOf = (pane: PaneName): string => (pane === "instructions" ? guideTab : pane);
  const tabs = panes.flatMap<{ value: string; label: ReactNode }>((pane) =>
    pane === "instructions"
      ? guideTabs.map((tab) => ({
          value: tab,
          label: tab === "help" ? help?.tab?.label : t.guide[tab],
        }))
      : { value: pane, label: t.pane[pane] },
  );

  function showTab(value: string): void {
    const ofGuide = guideTabs.find((tab) => tab === value);
    if (ofGuide) showGuide(ofGuide);
    showPane(ofGuide ? "instructions" : (value as PaneName));
  }

  return (
    <Tabs.Root
      value={tabOf(front)}
      onValueChange={showTab}
      className={styles.column}
      data-front={front}
    >
      <div className={styles.tabRow}>
        <Tabs.List aria-label={t.pane.tabs} className={styles.tabs}>
          {tabs.map(({ value, label }) => (
            <Tabs.Tab key={value} value={value} className={tabStyles.tab}>
              {label}
            </Tabs.Tab>
          ))}
        </Tabs.List>
        <PaneButtons pane={front} />
      </div>
      {panes.map((pane) => (
        <Tabs.Panel
          key={pane}
          value={tabOf(pane)}
          keepMounted
          tabIndex={-1}
          className={classNames(tabStyles.panel, styles.panel)}
        >
          {contents[pane]}
        </Tabs.Panel>
      ))}
    </Tabs.Root>
  );
}
