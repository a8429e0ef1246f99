"use client";
import { ExternalLink } from "lucide";
import { useEffect, useEffectEvent, useLayoutEffect, useMemo, useRef, type ReactNode } from "react";
import { allStages } from "@/lib/contract/open-problem";
import { PassedTests } from "@/lib/ui/figure/passed-tests";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { BrokenStagesNotice } from "./broken-stages-notice";
import { useWorkspace } from "./context";
import { useWords } from "./words";
import styles from "./guide.module.css";
import { type Hint, Hints } from "./hints";
import type { StageReports } from "./more-menu";
import { StageNav } from "./stage-nav";
import { lastRun } from "./run-state";
import { overview } from "./task-pages";
import { TaskSection } from "./task-section";
import { TaskStarterNotice } from "./task-starter-notice";
import { stageHeading } from "./use-go-to-stage";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";

/** The instructions, hints and lesson that are shown beside the code, rendered on the server. */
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

/** Task, hints and lesson. */
export function Guide({ instructions, assumes, hints, lesson }: GuideContents) {
  const t = useWords();
  const { guideTab, pane, lab, run, stages, taskPage, isAtOpenProblem, help } = useWorkspace();
  const task = useRef<HTMLDivElement>(null);
  const showsTask = pane === "instructions" && guideTab === "task";
  const seenPage = useRef(taskPage);

  // A run may change the page while the results cover it, and a hidden element cannot scroll.
  useLayoutEffect(() => {
    if (!showsTask || seenPage.current === taskPage) return;
    seenPage.current = taskPage;
    task.current?.scrollTo(0, 0);
  }, [showsTask, taskPage]);

  const report = lastRun(run.state)?.report;
  const passed = useMemo(
    () => new Set(report?.tests.flatMap(({ id, status }) => (status === "passed" ? [id] : []))),
    [report],
  );

  const current = isAtOpenProblem ? lab.openProblem : stages.current;
  // Prerequisites alone do not give a lab with one stage a second page.
  const stageIds = allStages(lab).map(({ id }) => id);
  const assumesPages = assumes && stageIds.length === 1 ? [overview, ...stageIds] : [overview];

  // The hints open at the current stage. The other tabs stay where they were.
  const showsHints = pane === "instructions" && guideTab === "hints";
  const scrollToStage = useEffectEvent(() => {
    if (current) stageHeading(current.title)?.scrollIntoView({ block: "start" });
  });
  useEffect(() => {
    if (showsHints) scrollToStage();
  }, [showsHints]);

  return (
    <section
      aria-label={t.pane.instructions}
      id="workspace-instructions"
      tabIndex={-1}
      className={styles.guide}
    >
      <div className={styles.task} hidden={guideTab !== "task"}>
        {!lab.isBreakIt && <StageNav />}
        <Scrollable ref={task} label={t.guide.task} className={styles.scroll}>
          <PassedTests value={passed}>
            <div className={styles.prose}>
              {help?.aboveTask}
              <BrokenStagesNotice />
              <TaskStarterNotice />
              <TaskSection pages={assumesPages}>{assumes}</TaskSection>
              {instructions}
            </div>
          </PassedTests>
        </Scrollable>
      </div>
      <div className={styles.panel} hidden={guideTab !== "hints"}>
        <Hints hints={hints} />
      </div>
      {lesson && (
        <div className={styles.panel} hidden={guideTab !== "lesson"}>
          <div className={styles.prose}>
            <p>
              <Link href={lesson.href} target="_blank">
                {t.guide.openLesson} <Icon of={ExternalLink} size={14} />
              </Link>
            </p>
            <h2 lang={lesson.lang}>{lesson.title}</h2>
            {lesson.body}
          </div>
        </div>
      )}
      {help?.tab && (
        <div className={styles.panel} hidden={guideTab !== "help"}>
          {help.tab.panel}
        </div>
      )}
    </section>
  );
}
