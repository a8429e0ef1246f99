"use client";
import { type CSSProperties, memo, type ReactNode, useMemo } from "react";
import { rowsIn, type TestFile } from "@/lib/contract/test-sources";
import { Scrollable } from "@/lib/ui/primitives/scrollable";
import { useLocale } from "../words";
import styles from "./source-lines.module.css";
import { highlightLines } from "@/lib/ui/primitives/highlight";

interface Props {
  readonly file: TestFile;
  /** The line to mark and scroll to. */
  readonly line: number | undefined;
  /** Whether the test failed at that line. */
  readonly isFailure: boolean;
}

/** Scrolls to a row as soon as its box is visible. The lines that lead up to it get most of the room. */
function scrollTo(row: HTMLElement | null): (() => void) | undefined {
  const box = row?.closest<HTMLElement>("[role=group]");
  if (!row || !box) return undefined;
  const sizes = new ResizeObserver(() => {
    if (box.clientHeight === 0) return;
    box.scrollTop = row.offsetTop - (box.clientHeight - row.offsetHeight) * 0.7;
    sizes.disconnect();
  });
  sizes.observe(box);
  return () => sizes.disconnect();
}

/** A test file in the reader's language, with syntax colors. The numbers are those of the real file, so they have gaps. */
export const SourceLines = memo(function SourceLines({
  file,
  line = 0,
  isFailure,
}: Props): ReactNode {
  const locale = useLocale();
  const rows = useMemo(() => {
    const all = rowsIn(file, locale);
    const tokens = highlightLines(all.map(({ text }) => text).join("\n"));
    // Code that only hidden tests use has left runs of blank lines.
    return all
      .map((row, index) => ({ ...row, tokens: tokens[index] ?? [] }))
      .filter(({ text }, index) => text !== "" || all[index - 1]?.text !== "");
  }, [file, locale]);
  return (
    <Scrollable label={file.path} className={styles.code} data-failure={isFailure || undefined}>
      <ol key={file.path}>
        {rows.map((row) => {
          const isMarked = row.line <= line && line <= row.lastLine;
          return (
            <li
              key={row.line}
              value={isMarked ? line : row.line}
              style={{ "--indent": row.text.search(/\S|$/) } as CSSProperties}
              {...(isMarked && { "aria-current": "location", ref: scrollTo })}
            >
              <code translate="no">
                {row.tokens.map(({ text, kind }, index) =>
                  kind ? (
                    <span key={index} data-token={kind}>
                      {text}
                    </span>
                  ) : (
                    text
                  ),
                )}
              </code>
            </li>
          );
        })}
      </ol>
    </Scrollable>
  );
});
