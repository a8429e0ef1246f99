"use client";
import { type ReactNode, useEffect, useEffectEvent, useRef } from "react";
import { flushSync } from "react-dom";
import { useWorkspace } from "./context";
import styles from "./guide.module.css";
import { overview } from "./task-pages";

/** A section of the instructions, which is shown on some pages of the task. */
export function TaskSection({
  pages,
  children,
}: {
  readonly pages: readonly string[];
  readonly children: ReactNode;
}): ReactNode {
  const { lab, taskPage, showTaskPage } = useWorkspace();
  const isShown = pages.includes(taskPage);
  const isReference = pages.includes(overview) && pages.includes(lab.groups[0]?.id ?? "");

  // A link may lead to a heading on another page.
  const section = useRef<HTMLDivElement>(null);
  const reveal = useEffectEvent(() => {
    const target = section.current?.querySelector(":target");
    if (!target || isShown) return;
    flushSync(() => showTaskPage(pages[0] ?? overview));
    target.scrollIntoView();
  });
  useEffect(() => {
    const follow = (): void => reveal();
    window.addEventListener("hashchange", follow);
    return () => window.removeEventListener("hashchange", follow);
  }, []);

  return (
    <div
      ref={section}
      className={styles.section}
      hidden={!isShown}
      data-overview={(pages.includes(overview) && !isReference) || undefined}
      data-reference={isReference || undefined}
    >
      {children}
    </div>
  );
}
