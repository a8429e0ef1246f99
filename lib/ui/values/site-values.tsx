"use client";
import { type ReactNode, useState } from "react";
import { chooseSite, type CodeLine, findSitesOnLine } from "@/lib/contract/coverage";
import type { Inspection, Site } from "@/lib/contract/inspection";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { SiteVisits } from "./site-visits";
import type { TestInspector } from "./test-inspector";
import styles from "./values.module.css";

interface Props {
  readonly inspector: TestInspector;
  readonly survey: Inspection;
  readonly picked: CodeLine;
  /** The text of the picked line. */
  readonly code: string;
  /** It follows the visits, and scrolls with them. */
  readonly footer: ReactNode;
  readonly words: ValueWords;
}

/**
 * Lists the visits of a site. A site is a part of a line, such as its statement or a callback in
 * it, and a visit is one time that it ran.
 */
export function SiteValues({ inspector, survey, picked, code, footer, words }: Props): ReactNode {
  const [chosen, choose] = useState<string>();
  // The student follows one process from line to line.
  const [process, onProcess] = useState<string>();
  const sites = findSitesOnLine(survey, picked);
  const site = sites.find((each) => each.id === chosen) ?? chooseSite(sites);
  if (!site) {
    return (
      <>
        <p role="status" className={styles.note}>
          {words.noCode}
        </p>
        {footer}
      </>
    );
  }
  return (
    <>
      {sites.length > 1 && (
        <div role="group" aria-label={words.parts} className={styles.parts}>
          {sites.map((each) => (
            <button
              key={each.id}
              type="button"
              aria-pressed={each === site}
              onClick={() => choose(each.id)}
            >
              {nameSite(each, code, words)}{" "}
              {each.visits !== undefined && (
                <b>{words[each.kind === "condition" ? "partChecked" : "partRan"](each.visits)}</b>
              )}
            </button>
          ))}
        </div>
      )}
      {site.line !== picked.line && site.visits !== 0 && (
        <p className={styles.note}>{words.continues(site.line)}</p>
      )}
      <SiteVisits
        key={site.id}
        inspector={inspector}
        site={site}
        process={process}
        onProcess={onProcess}
        footer={footer}
        words={words}
      />
    </>
  );
}

function nameSite({ kind, line, column, end }: Site, code: string, words: ValueWords): ReactNode {
  if (kind === "loop" || kind === "iteration" || kind === "condition") return words[kind];
  const text = code.slice(column - 1, end.line === line ? end.column - 1 : undefined);
  // A branch as short as `0` is recognized by its operator.
  const operator = kind === "expression" && /[?:&|]+\s*$/.exec(code.slice(0, column - 1))?.[0];
  return (
    <code translate="no">
      {operator}
      {text}
    </code>
  );
}
