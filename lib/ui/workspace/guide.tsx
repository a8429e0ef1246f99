"use client";
import { ExternalLink } from "lucide";
import { useTranslations } from "next-intl";
import { use, useLayoutEffect, useMemo, type ReactNode } from "react";
import { PassedTests } from "@/lib/ui/figure/passed-tests";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { Tabs } from "@/lib/ui/primitives/tabs";
import { type GuideTab, useWorkspace } from "./context";
import styles from "./guide.module.css";
import { type Hint, Hints } from "./hints";
import { ResultsTab } from "./panes";
import { StageNav, type StageReports } from "./stage-nav";
import { lastRun } from "./run-state";
import { stageHeading } from "./use-go-to-stage";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";

/** What stands beside the code, rendered on the server. */
export interface GuideContents {
  readonly instructions: ReactNode;
  /** The task's prerequisites. Shown above the introduction. */
  readonly assumes?: ReactNode;
  readonly reports?: StageReports | undefined;
  readonly hints: readonly Hint[];
  readonly lesson?: {
    readonly title: string;
    /** Set if the title is not in the language of the page. */
    readonly lang?: string | undefined;
    readonly href: string;
    readonly body: ReactNode;
  };
}

/** Task, hints and lesson. On a screen too narrow for three columns, the results are a fourth tab. */
export function Guide({ instructions, assumes, hints, lesson, reports }: GuideContents) {
  const t = useTranslations("workspace");
  const { guideTab, showGuide, run, stages, sidePane, showPane } = useWorkspace();
  const results = use(ResultsTab);
  const showsResults = results !== undefined && sidePane === "results";
  useLayoutEffect(() => {
    // A run that starts from the keyboard hides the tab that may hold the focus.
    if (showsResults && document.activeElement?.closest("#workspace-instructions [inert]"))
      requestAnimationFrame(() => document.getElementById("workspace-results")?.focus());
  }, [showsResults]);
  const report = lastRun(run.state)?.report;
  const passed = useMemo(
    () => new Set(report?.tests.flatMap(({ id, status }) => (status === "passed" ? [id] : []))),
    [report],
  );
  const { current } = stages;
  function show(tab: GuideTab | "results"): void {
    showPane(tab === "results" ? "results" : "instructions");
    if (tab === "results") return;
    showGuide(tab);
    // Hints are wanted for the stage at work; the other tabs stay where they were.
    if (tab !== "hints" || !current) return;
    requestAnimationFrame(() => stageHeading(current.title)?.scrollIntoView({ block: "start" }));
  }
  const items = [
    {
      value: "task",
      label: t("guide.task"),
      panel: (
        <>
          <StageNav reports={reports} />
          <Scrollable label={t("guide.task")} className={styles.scroll}>
            <PassedTests value={passed}>
              <div className={styles.prose}>
                {assumes}
                {instructions}
              </div>
            </PassedTests>
          </Scrollable>
        </>
      ),
    },
    { value: "hints", label: t("guide.hints"), panel: <Hints hints={hints} /> },
    ...(lesson
      ? [
          {
            value: "lesson",
            label: t("guide.lesson"),
            panel: (
              <div className={styles.prose}>
                <p>
                  <Link href={lesson.href} target="_blank">
                    {t("guide.openLesson")} <Icon of={ExternalLink} size={14} />
                  </Link>
                </p>
                <h2 lang={lesson.lang}>{lesson.title}</h2>
                {lesson.body}
              </div>
            ),
          },
        ]
      : []),
    ...(results ? [{ value: "results", label: t("pane.results"), panel: results }] : []),
  ];
  return (
    <section
      aria-label={t("pane.instructions")}
      id="workspace-instructions"
      tabIndex={-1}
      className={styles.guide}
    >
      <Tabs
        label={t("pane.instructions")}
        items={items}
        value={showsResults ? "results" : guideTab}
        onValueChange={(tab) => show(tab as GuideTab | "results")}
        keepMounted
        className={styles.tabs}
        panelClassName={styles.panel}
      />
    </section>
  );
}
