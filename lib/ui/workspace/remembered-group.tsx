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

const renamed = (layout: Layout, rename: (pane: string) => string): Layout =>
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
  const [storage] = useState(quietStorage);
  const { defaultLayout, onLayoutChanged } = useDefaultLayout({
    id: `reconcile.workspace.${id}`,
    storage,
    onlySaveAfterUserInteractions: true,
  });
  const panels = useGroupRef();
  const wanted = useMemo(
    () => renamed(defaultLayout ?? sizes, (pane) => panePrefix + pane),
    [defaultLayout, sizes, panePrefix],
  );
  const arrangement = JSON.stringify([id, sizes]);
  const arranged = useRef(arrangement);
  useLayoutEffect(() => {
    if (arranged.current === arrangement) return;
    arranged.current = arrangement;
    // The group knows its new pane with the next frame.
    requestAnimationFrame(() => panels.current?.setLayout(wanted));
  }, [arrangement, wanted, panels]);
  return (
    <Group
      className={styles.group}
      id={group}
      groupRef={panels}
      defaultLayout={wanted}
      onLayoutChanged={(layout, { isUserInteraction, requestedLayout = layout }) =>
        onLayoutChanged(
          renamed(requestedLayout, (pane) => pane.slice(panePrefix.length)),
          { isUserInteraction },
        )
      }
      {...rest}
    />
  );
}

/** localStorage where the browser allows it; where not, sizes last as long as the page. */
function quietStorage(): Pick<Storage, "getItem" | "setItem"> {
  try {
    localStorage.getItem("reconcile");
    return localStorage;
  } catch {
    const kept = new Map<string, string>();
    return {
      getItem: (key) => kept.get(key) ?? null,
      setItem: (key, value) => void kept.set(key, value),
    };
  }
}
