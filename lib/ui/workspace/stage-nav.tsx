"use client";
import { Check } from "lucide";
import { useTranslations } from "next-intl";
import { useEffect, useRef } from "react";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Icon } from "../primitives/icon";
import { useWorkspace } from "./context";
import styles from "./stage-nav.module.css";
import { stageHeading } from "./use-go-to-stage";
import { useLayout } from "./use-layout";
import { useShownStage } from "./use-shown-stage";
import { useStages } from "./use-stages";

/** The lab's stages in a row above the instructions: which are done, which one is being read, and a way to each. */
export function StageNav() {
  const t = useTranslations("workspace");
  const { lab, say, run, goToStage, pane, guideTab } = useWorkspace();
  const { done, current } = useStages();
  const nav = useRef<HTMLElement>(null);
  const shown = useShownStage(nav);

  // Whoever comes back to a lab finds the instructions where they left off.
  const opened = useRef(false);
  const isRead = run.done !== undefined;
  useEffect(() => {
    if (!isRead || opened.current) return;
    opened.current = true;
    if (current && current !== lab.groups[0])
      stageHeading(say(current.title))?.scrollIntoView({ block: "start" });
  }, [isRead, current, lab, say]);

  // A pane that moves into another arrangement loses its scroll position. If it is hidden there, this waits until it is shown.
  const layout = useLayout();
  const placedIn = useRef(layout);
  const hasMoved = useRef(false);
  useEffect(() => {
    if (placedIn.current !== undefined && placedIn.current !== layout) hasMoved.current = true;
    placedIn.current = layout;
    if (!hasMoved.current || guideTab !== "task") return;
    const frame = requestAnimationFrame(() => {
      const heading = current && stageHeading(say(current.title));
      if (!heading) return;
      hasMoved.current = false;
      const wentToStage = document.activeElement?.matches("#workspace-instructions h2");
      if (!wentToStage && current !== lab.groups[0]) heading.scrollIntoView({ block: "start" });
    });
    return () => cancelAnimationFrame(frame);
  }, [layout, pane, guideTab, current, lab, say]);

  return (
    <nav ref={nav} aria-label={t("stage.all")} className={styles.stages}>
      <ol>
        {lab.groups.map((group, index) => (
          <li key={group.id} data-milestone={group.id === lab.milestone?.stage || undefined}>
            <button
              type="button"
              title={`${say(group.title)} · ${t("labs.minutes", { minutes: lab.stages[group.id] ?? 0 })}`}
              aria-current={group.id === shown ? "step" : undefined}
              data-done={done.has(group.id) || undefined}
              onClick={() => goToStage(group.id)}
            >
              {done.has(group.id) ? (
                <Icon of={Check} size={14} />
              ) : (
                <span aria-hidden>{index + 1}</span>
              )}
              <VisuallyHidden>
                {say(group.title)} {done.has(group.id) && `(${t("stage.isDone")})`}
              </VisuallyHidden>
            </button>
          </li>
        ))}
      </ol>
    </nav>
  );
}
