"use client";
import { Check, Flag, History } from "lucide";
import { useTranslations } from "next-intl";
import { useCallback, useEffect, useEffectEvent, useRef } from "react";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Icon } from "../primitives/icon";
import { useWorkspace } from "./context";
import styles from "./stage-nav.module.css";
import { stageHeading } from "./use-go-to-stage";
import { useLayout } from "./use-layout";
import { useShownStage } from "./use-shown-stage";

/** The "Report a problem" link's text, and its URL by stage id. */
export interface StageReports {
  readonly label: string;
  readonly urls: Readonly<Record<string, string | undefined>>;
}

/** The lab's stages in a row above the instructions: which are done, which one is being read, and a way to each. */
export function StageNav({ reports }: { readonly reports: StageReports | undefined }) {
  const t = useTranslations("workspace");
  const { lab, say, stages, goToStage } = useWorkspace();
  const { done, doneElsewhere } = stages;
  const nav = useRef<HTMLElement>(null);
  const shown = useShownStage(nav);
  const reportUrl = reports?.urls[shown ?? ""];
  useCurrentStageInView();

  return (
    <nav ref={nav} aria-label={t("stage.all")} className={styles.stages}>
      <ol>
        {lab.groups.map((group, index) => (
          <li key={group.id} data-milestone={group.id === lab.milestone?.stage || undefined}>
            <button
              type="button"
              title={`${say(group.title)} · ${doneElsewhere.has(group.id) ? t("stage.doneElsewhere") : t("labs.minutes", { minutes: lab.stages[group.id] ?? 0 })}`}
              aria-current={group.id === shown ? "step" : undefined}
              data-done={done.has(group.id) || undefined}
              onClick={() => goToStage(group.id)}
            >
              <span aria-hidden>{index + 1}</span>
              {done.has(group.id) && <Icon of={Check} size={11} />}
              {doneElsewhere.has(group.id) && <Icon of={History} size={11} />}
              <VisuallyHidden>
                {say(group.title)} {done.has(group.id) && `(${t("stage.isDone")})`}
                {doneElsewhere.has(group.id) && `(${t("stage.doneElsewhere")})`}
              </VisuallyHidden>
            </button>
          </li>
        ))}
      </ol>
      {reportUrl && (
        <a
          href={reportUrl}
          target="_blank"
          rel="noreferrer"
          title={reports.label}
          aria-label={reports.label}
        >
          <Icon of={Flag} size={15} />
        </a>
      )}
    </nav>
  );
}

/**
 * Scrolls the task to the current stage when that changes, and after a change of layout, which resets the scroll position. If the task is
 * hidden at that moment, this waits until it is shown. The first stage starts with the lab's introduction.
 */
function useCurrentStageInView(): void {
  const { lab, stages, pane, sidePane, guideTab } = useWorkspace();
  const layout = useLayout();
  const { current } = stages;
  const placed = useRef<string>(undefined);
  const isLinked = useLinkedStage();
  useEffect(() => {
    const wanted = `${layout} ${current?.id}`;
    if (!current || placed.current === wanted || guideTab !== "task") return;
    const frame = requestAnimationFrame(() => {
      const heading = stageHeading(current.title);
      if (!heading) return;
      placed.current = wanted;
      const choseStage = document.activeElement?.matches("#workspace-instructions h2");
      if (!choseStage && !isLinked() && current !== lab.groups[0])
        heading.scrollIntoView({ block: "start" });
    });
    return () => cancelAnimationFrame(frame);
  }, [layout, pane, sidePane, guideTab, current, lab, isLinked]);
}

/** Goes to the stage in a URL that ends with `#stage-<id>`. Returns whether the student has done nothing since. */
function useLinkedStage(): () => boolean {
  const { lab, goToStage } = useWorkspace();
  const layout = useLayout();
  const isFresh = useRef(true);
  const linked = useCallback(
    () => lab.groups.find(({ id }) => isFresh.current && location.hash === `#stage-${id}`),
    [lab],
  );
  const follow = useEffectEvent(() => {
    const stage = linked();
    if (stage) goToStage(stage.id);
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
  return useCallback(() => linked() !== undefined, [linked]);
}
