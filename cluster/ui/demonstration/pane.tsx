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

/**
 * Scrolls to the current entry or the end, unless the reader has scrolled up since the last time.
 * @returns the position that the pane was last scrolled to
 */
function scrollToCurrent(element: HTMLElement, lastPosition: number): number {
  const end = element.scrollHeight - element.clientHeight;
  if (element.scrollTop < Math.min(lastPosition, end) - 1) return lastPosition;
  const current = element.querySelector<HTMLElement>("[aria-current]");
  // The entry that the reader has just chosen stays under the pointer.
  if (current?.contains(document.activeElement)) return lastPosition;
  element.scrollTop = current
    ? current.offsetTop + current.offsetHeight - element.clientHeight
    : end;
  return element.scrollTop;
}

/** A heading above content that scrolls. */
export function Pane({ title, className, followedId, children }: Props): ReactNode {
  const titleId = useId();
  const body = useRef<HTMLDivElement>(null);
  const followedTo = useRef(0);
  useLayoutEffect(() => {
    const element = body.current;
    if (!element || followedId === undefined) return;
    const follow = (): void => {
      followedTo.current = scrollToCurrent(element, followedTo.current);
    };
    follow();
    // A pane that shrinks would otherwise hide the entry that it follows.
    const observer = new ResizeObserver(follow);
    observer.observe(element);
    return () => observer.disconnect();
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
