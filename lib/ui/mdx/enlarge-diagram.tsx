"use client";

import { Maximize2, X, ZoomIn, ZoomOut, type IconNode } from "lucide";
import { useRef, type KeyboardEvent } from "react";
import { Button } from "../primitives/button";
import { Icon } from "../primitives/icon";
import styles from "./mermaid-diagram.module.css";
import type { MdxMessages } from "./messages";
import { getScrollBoxProps } from "./scrollable";
import { useWideFigure } from "./use-wide-figure";

interface Props {
  /** The diagram's width in pixels, at which its labels are as large as ordinary text. */
  readonly width: number;
  readonly paper: string | undefined;
  readonly strings: MdxMessages["enlarge"];
}

const zoomFactor = 1.4;
const zoomKeys: Readonly<Record<string, number>> = {
  "+": zoomFactor,
  "=": zoomFactor,
  "-": 1 / zoomFactor,
};

/**
 * A button that shows the diagram beside it in the whole window, where it can be zoomed and scrolled.
 * It uses the browser's own dialog, because the script of ours would exceed a lesson's budget.
 */
export default function EnlargeDiagram({ width, paper, strings }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  const view = useRef<HTMLDivElement>(null);
  useWideFigure(dialog);

  /** The new width is between the one that shows the whole diagram and a few times that. */
  function resize(widthFor: (current: number) => number): void {
    const box = view.current!;
    const drawing = box.firstElementChild as HTMLElement;
    const oldRect = drawing.getBoundingClientRect();
    const fittingWidth =
      0.96 * Math.min(box.clientWidth, (box.clientHeight * oldRect.width) / oldRect.height);
    const next = Math.min(
      Math.max(widthFor(oldRect.width), fittingWidth),
      4 * Math.max(fittingWidth, width),
    );
    // The point in the middle of the window stays there.
    const centerShareX = (box.scrollLeft + box.clientWidth / 2) / box.scrollWidth;
    const centerShareY = (box.scrollTop + box.clientHeight / 2) / box.scrollHeight;
    drawing.style.inlineSize = `${next}px`;
    box.scrollTo(
      centerShareX * box.scrollWidth - box.clientWidth / 2,
      centerShareY * box.scrollHeight - box.clientHeight / 2,
    );
  }

  const zoom = (factor: number): void => resize((current) => current * factor);

  function open(): void {
    const drawing = dialog.current!.closest("figure")!.querySelector("[role=img]")!;
    view.current!.replaceChildren(drawing.cloneNode(true));
    dialog.current!.showModal();
    // It is shown whole, unless its labels would then be too small to read.
    resize(() => 0.9 * width);
    view.current!.scrollTo(0, 0);
    view.current!.focus();
  }

  function onKeyDown(event: KeyboardEvent): void {
    const factor = zoomKeys[event.key];
    if (factor && !event.ctrlKey && !event.metaKey) zoom(factor);
  }

  return (
    <>
      <Button kind="quiet" size="small" className={styles.enlarge} data-enlarge onClick={open}>
        <Icon of={Maximize2} /> {strings.open}
      </Button>
      <dialog
        ref={dialog}
        className={styles.enlarged}
        aria-label={strings.title}
        onKeyDown={onKeyDown}
        onClose={() => view.current?.replaceChildren()}
      >
        <div className={styles.tools}>
          <Tool label={strings.zoomOut} icon={ZoomOut} onClick={() => zoom(1 / zoomFactor)} />
          <Tool label={strings.zoomIn} icon={ZoomIn} onClick={() => zoom(zoomFactor)} />
          <Tool label={strings.close} icon={X} onClick={() => dialog.current?.close()} />
        </div>
        <div
          ref={view}
          className={styles.paper}
          data-paper={paper}
          {...getScrollBoxProps(strings.title)}
        />
      </dialog>
    </>
  );
}

function Tool({ label, icon, onClick }: { label: string; icon: IconNode; onClick: () => void }) {
  return (
    <Button kind="quiet" iconOnly aria-label={label} title={label} onClick={onClick}>
      <Icon of={icon} />
    </Button>
  );
}
