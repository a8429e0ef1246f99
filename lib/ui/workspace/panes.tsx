"use client";
import { useTranslations } from "next-intl";
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { Boundary } from "@/lib/ui/loading/boundary";
import { Tabs } from "@/lib/ui/primitives/tabs";
import { type PaneName, paneNames, useWorkspace } from "./context";
import styles from "./panes.module.css";
import { SplitPanes } from "./split-panes";
import { type Layout, useLayout } from "./use-layout";

export type PaneContents = Readonly<Record<PaneName, ReactNode>>;

/** The panes, arranged for the room there is. */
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
 * failure or its trace, stays open when the window crosses a breakpoint or a tablet is turned.
 */
function Arranged({
  layout,
  contents,
}: {
  readonly layout: Layout;
  readonly contents: PaneContents;
}) {
  const { run } = useWorkspace();
  const [homes] = useState(() => ({
    instructions: home(),
    editor: home(),
    results: home(),
    dock: home(),
  }));
  const Arrangement = layout === "tabs" ? Stacked : SplitPanes;
  return (
    <>
      <Arrangement
        instructions={<Slot home={homes.instructions} />}
        editor={<Slot home={homes.editor} />}
        results={<Slot home={homes.results} />}
        dock={<Slot home={homes.dock} />}
      />
      {paneNames.map((name) =>
        createPortal(<Boundary input={run.state}>{contents[name]}</Boundary>, homes[name], name),
      )}
    </>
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
function Waiting({ instructions, editor }: PaneContents) {
  return (
    <div className={styles.waiting}>
      <div>{instructions}</div>
      <div>{editor}</div>
    </div>
  );
}

function Stacked(contents: PaneContents) {
  const t = useTranslations("workspace.pane");
  const { pane, showPane, lab, say, dock } = useWorkspace();
  return (
    <Tabs
      label={say(lab.title)}
      className={styles.stacked}
      panelClassName={styles.stackedPanel}
      value={pane}
      onValueChange={(value) => showPane(value as PaneName)}
      keepMounted
      items={paneNames
        .filter((value) => value !== "dock" || dock.shown)
        .map((value) => ({ value, label: t(value), panel: contents[value] }))}
    />
  );
}
