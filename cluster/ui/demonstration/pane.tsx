import { useId, useLayoutEffect, useRef, type ReactNode } from "react";
import { classNames } from "@/lib/ui/primitives/class-names";
import styles from "./demonstration.module.css";

interface Props {
  readonly title: ReactNode;
  readonly className?: string | undefined;
  /** When this changes, the pane scrolls to its current entry or its end, unless the reader has scrolled up. */
  readonly followedId?: number | undefined;
  readonly children: ReactNode;
}

/** A heading above content that scrolls. */
export function Pane({ title, className, followedId, children }: Props): ReactNode {
  const titleId = useId();
  const body = useRef<HTMLDivElement>(null);
  const followedTo = useRef(0);
  useLayoutEffect(() => {
    const element = body.current;
    if (!element || followedId === undefined) return;
    const end = element.scrollHeight - element.clientHeight;
    if (element.scrollTop < Math.min(followedTo.current, end) - 1) return;
    const current = element.querySelector<HTMLElement>("[aria-current]");
    // The entry that the reader has just chosen stays under the pointer.
    if (current?.contains(document.activeElement)) return;
    element.scrollTop = current
      ? current.offsetTop + current.offsetHeight - element.clientHeight
      : end;
    followedTo.current = element.scrollTop;
  }, [followedId]);
  return (
    <div className={classNames(styles.pane, className)}>
      <h2 id={titleId}>{title}</h2>
      {/* oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- The pane can scroll. */}
      <div ref={body} role="region" aria-labelledby={titleId} tabIndex={0}>
        {children}
      </div>
    </div>
  );
}
