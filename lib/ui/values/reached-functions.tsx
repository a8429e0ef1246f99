"use client";
import type { ReactNode } from "react";
import type { CodeLine, Coverage } from "@/lib/contract/coverage";
import type { ValueWords } from "@/lib/i18n/messages/values";
import styles from "./values.module.css";

interface Props {
  readonly survey: Coverage;
  readonly paths: readonly string[];
  readonly onPick: (line: CodeLine) => void;
  readonly words: ValueWords;
}

/** Links to the student's named functions that ran in a test, by file. */
export function ReachedFunctions({ survey, paths, onPick, words }: Props): ReactNode {
  const reached = survey.sites.filter(
    ({ name, file }, index) => name && paths.includes(file) && survey.totals?.visits[index],
  );
  if (reached.length < 2) return null;
  const files = paths.filter((path) => reached.some(({ file }) => file === path));
  return (
    <details className={styles.functions}>
      <summary>{words.functions(reached.length)}</summary>
      {files.map((path) => (
        <p key={path} className={styles.code}>
          {paths.length > 1 && <span>{path}</span>}
          {reached
            .filter(({ file }) => file === path)
            .map((site) => (
              <button key={site.id} type="button" onClick={() => onPick(site)}>
                {site.name}
              </button>
            ))}
        </p>
      ))}
    </details>
  );
}
