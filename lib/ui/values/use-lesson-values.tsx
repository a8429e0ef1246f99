"use client";
import { type ReactNode, useState } from "react";
import type { Inspect } from "@/lib/contract/inspection";
import type { Position } from "@/lib/contract/report";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/values";
import { PartFailure } from "../loading/part-failure";
import { useLoaded } from "../loading/use-loaded";
import { mayHavePrinted } from "./inspected-test";
import styles from "./lesson-values.module.css";
import { getInspector, type InspectedTest } from "./test-inspector";
import { type LineMarks, useCoverage } from "./use-inspector";

interface Options {
  readonly inspect: Inspect;
  readonly test: InspectedTest | undefined;
  /** The test's title, if there are several. */
  readonly title?: string | undefined;
  /** The path of the file in the editor. */
  readonly file: string;
  readonly isStale: boolean;
  readonly onRun: () => void;
  readonly locale: Locale;
}

const loadViews = () => import("./lesson-views");

/** The console and the values of a lesson's small editor: its marks, and the panel below it. */
export function useLessonValues(options: Options): { marks: LineMarks; panel: ReactNode } {
  const { inspect, test, title, file, isStale, onRun, locale } = options;
  const words = messages[locale];
  const inspector = test && getInspector(inspect, test);
  const [isOpen, setOpen] = useState(false);
  const [line, setLine] = useState<number>();
  const isMarked = isOpen && !isStale && inspector !== undefined;
  const lines = useCoverage(isMarked ? inspector : undefined, file);
  const hasConsole = test !== undefined && mayHavePrinted(test);
  const { value: views, failure } = useLoaded(loadViews, hasConsole || isOpen);

  function pick(picked: number): void {
    setLine(picked);
    setOpen(true);
  }
  const marks: LineMarks = {
    lines,
    picked: isMarked ? line : undefined,
    pick: inspector && !isStale ? pick : undefined,
    onCursor: (at) => isMarked && setLine(at),
  };
  const renderPlace = (at: Position): ReactNode =>
    at.file === file && (
      <button type="button" onClick={() => pick(at.line)}>
        {words.line(at.line)}
      </button>
    );
  const panel = inspector && (
    <div className={styles.panel}>
      {title && (hasConsole || isOpen) && <p className={styles.title}>{title}</p>}
      {failure && <PartFailure retry={failure.retry} />}
      {hasConsole && views && (
        <views.ConsoleView inspector={inspector} words={words} renderPlace={renderPlace} />
      )}
      <details open={isOpen} onToggle={(event) => setOpen(event.currentTarget.open)}>
        <summary>{words.seeValues}</summary>
        {isOpen && views && (
          <div className={styles.scroller}>
            <views.LineValues
              inspector={inspector}
              isStale={isStale}
              onRun={onRun}
              words={words}
              paths={[file]}
              picked={line === undefined ? undefined : { file, line }}
              onPick={(at) => setLine(at.line)}
            />
          </div>
        )}
      </details>
    </div>
  );
  return { marks, panel };
}
