"use client";
import { Check, Flag, History, X } from "lucide";
import { useLocale, useTranslations } from "next-intl";
import { type RefObject, useEffect, useEffectEvent, useRef } from "react";
import { allStages } from "@/lib/contract/open-problem";
import * as goalWords from "@/lib/i18n/messages/goals";
import * as scoreWords from "@/lib/i18n/messages/score";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { Icon } from "../primitives/icon";
import { isAsked } from "./asked-stages";
import { useWorkspace } from "./context";
import styles from "./stage-nav.module.css";
import { overview } from "./task-pages";
import { useLayout } from "./use-layout";

/** The "Report a problem" link's text, and its URL by stage id. */
export interface StageReports {
  readonly label: string;
  readonly urls: Readonly<Record<string, string | undefined>>;
}

/** The lab's stages in a row above the instructions: which are done, which one is being read, and a way to each. */
export function StageNav({ reports }: { readonly reports: StageReports | undefined }) {
  const t = useTranslations("workspace");
  const { lab, say, stages, goToStage, taskPage, showTaskPage } = useWorkspace();
  const { done, doneElsewhere, rejected, status, goal } = stages;
  const { openProblem } = lab;
  const locale = useLocale() === "zh" ? "zh" : "en";
  const { optional } = scoreWords[locale];
  const reportUrl = reports?.urls[taskPage] ?? reports?.urls[lab.groups[0]?.id ?? ""];
  useLinkedStage();
  const row = useCurrentInView(taskPage);

  const isMarked = (id: string): boolean =>
    goal.stages.length < lab.groups.length && goal.stages.includes(id);
  const isRejected = (id: string): boolean => rejected.includes(id) && status.done.includes(id);

  /** Says in words what a button's marks show. */
  function listNotes(id: string): string[] {
    const notes = [
      done.has(id) && t("stage.isDone"),
      doneElsewhere.has(id) && t("stage.doneElsewhere"),
      isRejected(id) && t("stage.rejected"),
      status.stages.get(id) === "added" && t("stage.added"),
      isMarked(id) && goalWords[locale].marks[goal.kind],
      !isAsked(lab, id) && goalWords[locale].optional,
    ];
    return notes.filter((note) => note !== false);
  }

  function tooltipOf({ id, title }: (typeof lab.groups)[number]): string {
    const minutes = t("labs.minutes", { minutes: lab.stages[id] ?? 0 });
    return [say(title), minutes, ...listNotes(id)].join(" · ");
  }

  return (
    <nav
      aria-label={t("stage.all")}
      className={styles.stages}
      data-one-stage={allStages(lab).length === 1 || undefined}
    >
      <ol ref={row}>
        <li className={styles.toOverview}>
          <button
            type="button"
            className={styles.overview}
            aria-current={taskPage === overview ? "step" : undefined}
            onClick={() => showTaskPage(overview)}
          >
            {t("guide.overview")}
          </button>
        </li>
        {lab.groups.map((group, index) => (
          <li key={group.id} data-milestone={group.id === lab.milestone?.stage || undefined}>
            <button
              type="button"
              title={tooltipOf(group)}
              aria-current={group.id === taskPage ? "step" : undefined}
              data-done={done.has(group.id) || undefined}
              data-goal={isMarked(group.id) || undefined}
              data-optional={!isAsked(lab, group.id) || undefined}
              onClick={() => goToStage(group.id)}
            >
              <span aria-hidden>{index + 1}</span>
              {done.has(group.id) && <Icon of={Check} size={11} />}
              {doneElsewhere.has(group.id) && <Icon of={History} size={11} />}
              {isRejected(group.id) && <Icon of={X} size={11} />}
              <VisuallyHidden>
                {[say(group.title), ...listNotes(group.id).map((note) => `(${note})`)].join(" ")}
              </VisuallyHidden>
            </button>
          </li>
        ))}
        {openProblem && (
          <li>
            <button
              type="button"
              className={styles.optional}
              title={say(openProblem.title)}
              aria-current={openProblem.id === taskPage ? "step" : undefined}
              onClick={() => goToStage(openProblem.id)}
            >
              {optional}
              <VisuallyHidden>: {say(openProblem.title)}</VisuallyHidden>
            </button>
          </li>
        )}
      </ol>
      {reports && reportUrl && (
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

/** Centers the current stage in a row that scrolls. A hidden row cannot, so this follows its size. */
function useCurrentInView(page: string): RefObject<HTMLOListElement | null> {
  const row = useRef<HTMLOListElement>(null);
  useEffect(() => {
    const list = row.current;
    const current = list?.querySelector<HTMLElement>("[aria-current]");
    if (!list || !current) return;
    const sizes = new ResizeObserver(() => {
      list.scrollLeft = current.offsetLeft - (list.clientWidth - current.offsetWidth) / 2;
    });
    sizes.observe(list);
    return () => sizes.disconnect();
  }, [page]);
  return row;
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
