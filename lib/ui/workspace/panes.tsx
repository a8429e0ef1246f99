"use client";
import { useTranslations } from "next-intl";
import { createContext, type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { Panel } from "react-resizable-panels";
import { Tabs } from "@/lib/ui/primitives/tabs";
import { type PaneName, paneNames, useWorkspace } from "./context";
import styles from "./panes.module.css";
import { Divider, RememberedGroup } from "./remembered-group";
import { type Layout, useLayout } from "./use-layout";

export type PaneContents = Readonly<Record<PaneName, ReactNode>>;

/** The place of the results, when they are a tab beside the instructions' own tabs. */
export const ResultsTab = createContext<ReactNode>(undefined);

/** The three panes, arranged for the width there is. */
export function Panes(contents: PaneContents) {
  const layout = useLayout();
  return layout === undefined ? (
    <Waiting {...contents} />
  ) : (
    <Arranged layout={layout} contents={contents} />
  );
}

/**
 * Each pane's contents are in an element of their own, which moves from one arrangement into the next: what is open in them, such as a
 * failure or its enlarged run, stays open when the window crosses a breakpoint or a tablet is turned.
 */
function Arranged({
  layout,
  contents,
}: {
  readonly layout: Layout;
  readonly contents: PaneContents;
}) {
  const [homes] = useState(() => ({ instructions: home(), editor: home(), results: home() }));
  const Arrangement = { tabs: Stacked, side: Side, columns: Columns }[layout];
  return (
    <ResultsTab value={layout === "side" ? <Slot home={homes.results} /> : undefined}>
      <Arrangement
        instructions={<Slot home={homes.instructions} />}
        editor={<Slot home={homes.editor} />}
        results={<Slot home={homes.results} />}
      />
      {paneNames.map((name) => createPortal(contents[name], homes[name], name))}
    </ResultsTab>
  );
}

function home(): HTMLElement {
  const element = document.createElement("div");
  element.className = styles.slot ?? "";
  return element;
}

/** The place of a pane's element in an arrangement. */
function Slot({ home }: { readonly home: HTMLElement }) {
  const place = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => place.current?.append(home), [home]);
  return <div ref={place} className={styles.slot} />;
}

/** What the server sends: the instructions can be read before anything has loaded. */
function Waiting({ instructions, editor, results }: PaneContents) {
  return (
    <div className={styles.waiting}>
      <div>{instructions}</div>
      <div>{editor}</div>
      <div>{results}</div>
    </div>
  );
}

function Stacked(contents: PaneContents) {
  const t = useTranslations("workspace.pane");
  const { pane, showPane, lab, say } = useWorkspace();
  return (
    <Tabs
      label={say(lab.title)}
      className={styles.stacked}
      panelClassName={styles.stackedPanel}
      value={pane}
      onValueChange={(value) => showPane(value as PaneName)}
      keepMounted
      items={paneNames.map((value) => ({ value, label: t(value), panel: contents[value] }))}
    />
  );
}

const codeFirst = { instructions: 28, editor: 72 };

function Columns({ instructions, editor, results }: PaneContents) {
  const t = useTranslations("workspace.pane");
  const { hasResults } = useWorkspace();
  return (
    <RememberedGroup
      id={hasResults ? "wide" : "wide.code"}
      group="columns"
      sizes={hasResults ? { instructions: 22, editor: 54.5, results: 23.5 } : codeFirst}
    >
      <Panel id="instructions" minSize="16rem" className={styles.pane}>
        {instructions}
      </Panel>
      <Divider label={t("resizeLeft")} />
      <Panel id="editor" minSize="20rem" className={styles.pane}>
        {editor}
      </Panel>
      {hasResults && (
        <>
          <Divider label={t("resizeRight")} />
          <Panel id="results" minSize="16rem" className={styles.pane}>
            {results}
          </Panel>
        </>
      )}
    </RememberedGroup>
  );
}

/** At 1366 pixels, the code has room for a hundred columns. */
function Side({ instructions, editor }: PaneContents) {
  const t = useTranslations("workspace.pane");
  return (
    <RememberedGroup id="side" sizes={{ instructions: 31, editor: 69 }}>
      <Panel id="instructions" minSize="20rem" className={styles.pane}>
        {instructions}
      </Panel>
      <Divider label={t("resizeLeft")} />
      <Panel id="editor" minSize="20rem" className={styles.pane}>
        {editor}
      </Panel>
    </RememberedGroup>
  );
}
