"use client";
import type { ReactNode } from "react";
import type { CodeLine, Coverage } from "@/lib/contract/coverage";
import type { Site } from "@/lib/contract/inspection";
import type { ValueWords } from "@/lib/i18n/messages/values";
import styles from "./values.module.css";

interface Props {
  readonly reached: readonly Site[];
  readonly paths: readonly string[];
  readonly onPick: (line: CodeLine) => void;
  readonly words: ValueWords;
}

/** Lists the student's named functions that ran in a test. */
export function listReachedFunctions(survey: Coverage, paths: readonly string[]): Site[] {
  return survey.sites.filter(
    ({ name, file }, index) => name && paths.includes(file) && survey.totals?.visits[index],
  );
}

/** Links to those functions, by file. */
export function ReachedFunctions({ reached, paths, onPick, words }: Props): ReactNode {
  const files = paths.filter((path) => reached.some(({ file }) => file === path));
  return (
    <div className={styles.functions}>
      <p>{words.functions(reached.length)}</p>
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
    </div>
  );
}
