"use client";
import { type ReactNode, useMemo } from "react";
import type { Position } from "@/lib/contract/report";
import { fill } from "@/lib/i18n/fill";
import { useFiles, useWorkspace } from "../context";
import { Place } from "../results/place";
import { useWords } from "../words";
import styles from "./debug.module.css";
import { followLine } from "./follow-line";

interface Props {
  readonly at: Position;
  /** The file's text at the time of the run. */
  readonly ranWith: string;
}

/** The student's line that caused an event of a trace, and a link to where that line is now. */
export function EventSource({ at, ranWith }: Props): ReactNode {
  const t = useWords();
  const { files } = useWorkspace();
  const text = useFiles(files)[at.file] ?? "";
  const currentPosition = useMemo(() => followLine(at, ranWith, text), [at, ranWith, text]);
  const place = fill(t.results.place, { file: at.file, line: at.line });
  return (
    <div className={styles.eventSource} data-event-source>
      {currentPosition && <Place at={currentPosition} />}
      <code translate="no">{ranWith.split("\n")[at.line - 1]?.trim()}</code>
      {!currentPosition && <p>{fill(t.trace.lineChanged, { place })}</p>}
      {currentPosition && currentPosition.line !== at.line && (
        <p>{fill(t.trace.lineMoved, { line: at.line })}</p>
      )}
    </div>
  );
}
