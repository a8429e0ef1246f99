"use client";
import { LineBackdrop, LineNumber } from "../values/line-marks";
import type { LineMarks } from "../values/use-inspector";
import { useFiles } from "../workspace/context";
import { PlainFile } from "../workspace/editor/plain-file";
import type { FileStore } from "../workspace/file-store";
import styles from "./opening.module.css";
import { highlightLines } from "@/lib/ui/primitives/highlight";

interface Props {
  readonly files: FileStore;
  readonly path: string;
  readonly label: string;
  readonly readonly: boolean;
  readonly describedBy: string;
  /** The line that the last run points at. */
  readonly markedLine: number | undefined;
  readonly marks: LineMarks;
}

/**
 * The workspace's text area, laid over a coloured copy of its text. The copy gives it its size,
 * and is there before any script.
 *
 * Monaco would take longer to load than the first task takes to solve. This editor checks no
 * types, so the first lab's tests look for misspelled properties.
 */
export function SmallEditor({
  files,
  path,
  label,
  readonly,
  describedBy,
  markedLine,
  marks,
}: Props) {
  const text = useFiles(files)[path] ?? "";
  const lines = text.split("\n");
  const tokens = highlightLines(text);

  return (
    <div className={styles.editor}>
      <div aria-hidden className={styles.numbers}>
        {lines.map((_, index) => (
          <LineNumber key={index} line={index + 1} marks={marks} />
        ))}
      </div>
      <div className={styles.scroller}>
        <div className={styles.code}>
          <div aria-hidden className={styles.copy}>
            {lines.map((code, index) => (
              <div key={index} className={styles.line} data-marked={markedLine === index + 1}>
                {marks.lines.size > 0 && (
                  <div className={styles.backdrop}>
                    <LineBackdrop line={index + 1} marks={marks} text={code} />
                  </div>
                )}
                {tokens[index]?.map(({ text, kind }, at) => (
                  <span key={at} data-kind={kind}>
                    {text}
                  </span>
                ))}
              </div>
            ))}
          </div>
          <PlainFile
            files={files}
            path={path}
            label={label}
            readonly={readonly}
            tabLeaves
            onCursor={marks.onCursor}
            aria-describedby={describedBy}
            className={styles.field}
          />
        </div>
      </div>
    </div>
  );
}
