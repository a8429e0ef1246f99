"use client";
import { useLayoutEffect, useMemo, useRef, useState } from "react";
import {
  Group,
  Separator,
  useDefaultLayout,
  useGroupRef,
  type GroupProps,
  type Layout,
} from "react-resizable-panels";
import styles from "./panes.module.css";

/** The handle between two panes. */
export function Divider({
  label,
  disabled = false,
}: {
  readonly label: string;
  readonly disabled?: boolean;
}) {
  return <Separator aria-label={label} disabled={disabled} className={styles.divider} />;
}

const renamePanes = (layout: Layout, rename: (pane: string) => string): Layout =>
  Object.fromEntries(Object.entries(layout).map(([pane, size]) => [rename(pane), size]));

/**
 * A group of panes whose sizes come back at the next visit. Where panes come and go, `id` names the arrangement and `group` stays; `sizes` are the
 * shares of each arrangement until the reader moves a divider.
 */
export function RememberedGroup({
  id,
  group = id,
  panePrefix = "",
  sizes,
  ...rest
}: {
  id: string;
  group?: string;
  /** The start of each pane's id in the DOM. It is not part of the names in `sizes` or in the storage. */
  panePrefix?: string;
  sizes: Readonly<Record<string, number>>;
} & Pick<GroupProps, "children" | "className" | "disabled" | "orientation">) {
  const [storage] = useState(getStorageOrFallback);
  const { defaultLayout, onLayoutChanged } = useDefaultLayout({
    id: `reconcile.workspace.${id}`,
    storage,
    onlySaveAfterUserInteractions: true,
  });
  const panels = useGroupRef();
  const wantedLayout = useMemo(
    () => renamePanes(defaultLayout ?? sizes, (pane) => panePrefix + pane),
    [defaultLayout, sizes, panePrefix],
  );
  const arrangement = JSON.stringify([id, sizes]);
  const appliedArrangement = useRef(arrangement);
  useLayoutEffect(() => {
    if (appliedArrangement.current === arrangement) return;
    appliedArrangement.current = arrangement;
    // The group knows its new pane with the next frame.
    requestAnimationFrame(() => panels.current?.setLayout(wantedLayout));
  }, [arrangement, wantedLayout, panels]);
  return (
    <Group
      className={styles.group}
      id={group}
      groupRef={panels}
      defaultLayout={wantedLayout}
      onLayoutChanged={(layout, { isUserInteraction, requestedLayout = layout }) =>
        onLayoutChanged(
          renamePanes(requestedLayout, (pane) => pane.slice(panePrefix.length)),
          { isUserInteraction },
        )
      }
      {...rest}
    />
  );
}

/** localStorage where the browser allows it; where not, sizes last as long as the page. */
function getStorageOrFallback(): Pick<Storage, "getItem" | "setItem"> {
  try {
    localStorage.getItem("reconcile");
    return localStorage;
  } catch {
    const sizesInMemory = new Map<string, string>();
    return {
      getItem: (key) => sizesInMemory.get(key) ?? null,
      setItem: (key, value) => void sizesInMemory.set(key, value),
    };
  }
}
