"use client";
import { type ReactNode, useEffect, useEffectEvent, useRef } from "react";
import { allStages } from "@/lib/contract/open-problem";
import { useWorkspace } from "./context";
import { StageMenu } from "./stage-menu";
import { useWords } from "./words";
import styles from "./stage-nav.module.css";
import { overview } from "./task-pages";
import { useLayout } from "./use-layout";

/** The row above the instructions: the way to the overview, and the menu of stages. */
export function StageNav(): ReactNode {
  const t = useWords();
  const { lab, taskPage, showTaskPage } = useWorkspace();
  useLinkedStage();
  return (
    <nav
      aria-label={t.stage.all}
      className={styles.stages}
      data-one-stage={allStages(lab).length === 1 || undefined}
    >
      <button
        type="button"
        className={styles.overview}
        aria-current={taskPage === overview ? "step" : undefined}
        onClick={() => showTaskPage(overview)}
      >
        {t.guide.overview}
      </button>
      <StageMenu />
    </nav>
  );
}

/** Goes to the stage in a URL that ends with `#stage-<id>`. A change of layout repeats that, until the student does something. */
function useLinkedStage(): void {
  const { lab, goToStage } = useWorkspace();
  const layout = useLayout();
  const isFresh = useRef(true);
  const follow = useEffectEvent(() => {
    const stage = allStages(lab).find(({ id }) => location.hash === `#stage-${id}`);
    if (stage && isFresh.current) goToStage(stage.id);
  });
  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    const onLink = () => {
      isFresh.current = true;
      follow();
    };
    window.addEventListener("hashchange", onLink, { signal });
    for (const input of ["pointerdown", "keydown"])
      window.addEventListener(input, () => (isFresh.current = false), { signal, capture: true });
    follow();
    return () => listening.abort();
  }, [layout]);
}
