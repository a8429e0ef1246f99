"use client";
import { useFiles } from "../workspace/context";
import { PlainFile } from "../workspace/editor/plain-file";
import type { FileStore } from "../workspace/file-store";
import styles from "./opening.module.css";
import { tint } from "@/lib/ui/primitives/tint";

interface Props {
  readonly files: FileStore;
  readonly path: string;
  readonly label: string;
  readonly readonly: boolean;
  readonly describedBy: string;
  /** The line that the last run points at. */
  readonly markedLine: number | undefined;
}

/**
 * The workspace's text area, laid over a coloured copy of its text. The copy gives it its size,
 * and is there before any script.
 *
 * Monaco would take longer to load than the first task takes to solve. This editor checks no
 * types, so the first lab's tests look for misspelled properties.
 */
export function SmallEditor({ files, path, label, readonly, describedBy, markedLine }: Props) {
  const text = useFiles(files)[path] ?? "";
  return (
    <div className={styles.editor}>
      <div aria-hidden className={styles.numbers}>
        {text.split("\n").map((_, index) => `${index + 1}\n`)}
      </div>
      <div className={styles.scroller}>
        <div className={styles.code}>
          {markedLine !== undefined && (
            <div className={styles.mark} style={{ translate: `0 ${(markedLine - 1) * 100}%` }} />
          )}
          <div aria-hidden className={styles.copy}>
            {tint(text).map(({ text, kind }, index) => (
              <span key={index} data-kind={kind}>
                {text}
              </span>
            ))}
            {/* Keeps an empty last line. */}
            {"\n"}
          </div>
          <PlainFile
            files={files}
            path={path}
            label={label}
            readonly={readonly}
            tabLeaves
            aria-describedby={describedBy}
            className={styles.field}
          />
        </div>
      </div>
    </div>
  );
}
