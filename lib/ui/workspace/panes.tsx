"use client";
import { type ReactNode, useLayoutEffect, useRef, useState } from "react";
import { createPortal } from "react-dom";
import { Boundary } from "@/lib/ui/loading/boundary";
import { Column, type PanesProps } from "./column";
import { paneNames, useWorkspace } from "./context";
import styles from "./panes.module.css";
import { SplitPanes } from "./split-panes";
import { type Layout, useLayout } from "./use-layout";

/** The panes, arranged for the room there is. */
export function Panes(props: PanesProps): ReactNode {
  const layout = useLayout();
  return layout === undefined ? <Waiting {...props} /> : <Arranged layout={layout} {...props} />;
}

/**
 * Each pane's contents are in an element of their own, which moves from one arrangement into the next: what is open in them, such as a
 * failure or its trace, stays open when the window crosses a breakpoint or a tablet is turned.
 */
function Arranged({
  layout,
  contents,
  guideTabs,
}: PanesProps & { readonly layout: Layout }): ReactNode {
  const { run } = useWorkspace();
  const [homes] = useState(() => ({
    instructions: createHome(),
    editor: createHome(),
    results: createHome(),
    dock: createHome(),
  }));
  const slots = Object.fromEntries(
    paneNames.map((name) => [name, <Slot key={name} home={homes[name]} />]),
  );
  return (
    <>
      {layout === "tabs" ? (
        <Column name="instructions" contents={slots} guideTabs={guideTabs} />
      ) : (
        <SplitPanes contents={slots} guideTabs={guideTabs} />
      )}
      {paneNames.map((name) =>
        createPortal(<Boundary input={run.state}>{contents[name]}</Boundary>, homes[name], name),
      )}
    </>
  );
}

function createHome(): HTMLElement {
  const element = document.createElement("div");
  element.className = styles.slot ?? "";
  return element;
}

/** The place of a pane's element in an arrangement. */
function Slot({ home }: { readonly home: HTMLElement }) {
  const slot = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => slot.current?.append(home), [home]);
  return <div ref={slot} className={styles.slot} />;
}

/** The server-rendered layout. Its instructions can be read before any script has loaded. */
function Waiting({ contents: { instructions, editor }, guideTabs }: PanesProps): ReactNode {
  return (
    <div className={styles.waiting}>
      <Column name="instructions" contents={{ instructions }} guideTabs={guideTabs} />
      <div>{editor}</div>
    </div>
  );
}
