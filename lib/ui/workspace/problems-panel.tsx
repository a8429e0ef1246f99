"use client";
import { ChevronUp, CircleAlert, CircleCheck, CircleDashed, CircleX } from "lucide";
import { fillCount } from "@/lib/i18n/fill-count";
import { stopMessage } from "@/lib/i18n/stop-message";
import { PrimerLink } from "@/lib/ui/language-hints/primer-link";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { useWorkspace } from "./context";
import type { Problem } from "./editor/types";
import { useLocale, useWords } from "./words";
import styles from "./editor-pane.module.css";
import { Icon } from "../primitives/icon";

const marks = { fail: CircleX, warn: CircleAlert, ok: CircleCheck, unchecked: CircleDashed };

function toneOf(problems: readonly Problem[], isChecked: boolean): keyof typeof marks {
  if (problems.some(({ severity }) => severity === "error")) return "fail";
  if (problems.length > 0) return "warn";
  return isChecked ? "ok" : "unchecked";
}

/** What is wrong with the code, as a list; each entry leads to its place. */
export function ProblemsPanel() {
  const t = useWords().problems;
  const {
    problems,
    isChecked,
    goTo,
    monaco,
    setup,
    problemsOpen: open,
    openProblems,
  } = useWorkspace();

  const locale = useLocale();
  const tone = toneOf(problems, isChecked);
  // The list is short, so it links to each section of the primer once.
  const isFirstOfSection = (problem: Problem): boolean =>
    problem === problems.find(({ habit }) => habit?.section === problem.habit?.section);

  return (
    <div className={styles.problems} data-tone={tone}>
      <button
        type="button"
        id="workspace-problems"
        aria-expanded={open}
        aria-controls="workspace-problem-list"
        onClick={() => openProblems(!open)}
      >
        <Icon of={marks[tone]} size={14} />{" "}
        {tone === "unchecked" ? t.unchecked : fillCount(t.count, problems.length)}{" "}
        <Icon of={ChevronUp} size={14} className={styles.chevron} />
      </button>
      <div id="workspace-problem-list" hidden={!open}>
        {tone === "unchecked" && <p className={styles.note}>{t.uncheckedHelp}</p>}
        {tone === "ok" && (
          <p className={styles.note}>{monaco.phase === "ready" ? t.none : t.plain}</p>
        )}
        <ul className={styles.list}>
          {problems.map((problem, index) => (
            <li key={index}>
              <button type="button" data-severity={problem.severity} onClick={() => goTo(problem)}>
                {problem.severity === "error" ? (
                  <Icon of={CircleX} size={12} />
                ) : (
                  <Icon of={CircleAlert} size={12} />
                )}
                <span className={styles.message}>
                  <VisuallyHidden>{t[problem.severity]}: </VisuallyHidden>
                  {stopMessage(problem, locale)}
                </span>
                <span className={styles.where}>
                  {problem.file}:{problem.line}
                </span>
              </button>
              {problem.habit && setup.primer && isFirstOfSection(problem) && (
                <PrimerLink primer={setup.primer} section={problem.habit.section} locale={locale} />
              )}
            </li>
          ))}
        </ul>
      </div>
    </div>
  );
}
