"use client";
import { type IconNode, Maximize2, Minimize2, PanelLeftClose, PanelRightClose, X } from "lucide";
import type { ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import { classNames } from "@/lib/ui/primitives/class-names";
import { IconButton } from "@/lib/ui/primitives/icon-button";
import { type PaneName, useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./panes.module.css";
import { useKeys } from "./use-keyboard";
import { useLayout } from "./use-layout";

/** The buttons that maximize and collapse the column of a pane. */
export function PaneButtons({ pane }: { readonly pane: PaneName }): ReactNode {
  const t = useWords().pane;
  const { maximized, toggleMaximized, collapse, columnOf } = useWorkspace();
  const keys = useKeys();
  const layout = useLayout();
  if (layout === undefined || layout === "tabs") return null;
  // With one other column, collapsing that does the same as maximizing the editor.
  if (layout === "side" && pane === "editor" && maximized !== pane) return null;
  const name = { pane: t[pane] };
  return (
    <div className={styles.buttons}>
      <PaneButton
        icon={maximized === pane ? Minimize2 : Maximize2}
        label={maximized === pane ? t.restore : fill(t.maximize, name)}
        keys={keys("Shift", "Alt", "M")}
        onClick={() => toggleMaximized(pane)}
      />
      {pane !== "editor" && (
        <PaneButton
          icon={columnOf(pane) === "results" ? PanelRightClose : PanelLeftClose}
          label={fill(t.collapse, name)}
          keys={keys("Shift", "Alt", "C")}
          onClick={() => collapse(pane)}
        />
      )}
    </div>
  );
}

export function CloseDockButton({
  className,
}: {
  readonly className: string | undefined;
}): ReactNode {
  const t = useWords().dock;
  const { dock } = useWorkspace();
  return (
    <div className={classNames(styles.buttons, className)}>
      <PaneButton icon={X} label={t.close} keys="Esc" onClick={dock.close} />
    </div>
  );
}

interface PaneButtonProps {
  readonly icon: IconNode;
  readonly label: string;
  readonly keys: string;
  readonly onClick: () => void;
}

function PaneButton({ icon, label, keys, onClick }: PaneButtonProps): ReactNode {
  return <IconButton icon={icon} label={label} title={`${label} (${keys})`} onClick={onClick} />;
}
