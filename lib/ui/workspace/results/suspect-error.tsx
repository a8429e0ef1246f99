"use client";
import type { ReactNode } from "react";
import { fill } from "@/lib/i18n/fill";
import { stopMessage } from "@/lib/i18n/stop-message";
import { Button } from "@/lib/ui/primitives/button";
import { FailureMessage } from "@/lib/ui/primitives/failure-message";
import { useWorkspace } from "../context";
import { useLocale, useWords } from "../words";
import { Place } from "./place";
import { shortenTypeError, type SuspectedTypeError } from "./suspect";
import styles from "./suspect-error.module.css";

/** A type error that may have made a test fail. */
export function SuspectError({ suspect }: { readonly suspect: SuspectedTypeError }): ReactNode {
  const t = useWords().results.typeError;
  const locale = useLocale();
  const { problems, showPane, openProblems } = useWorkspace();

  function showProblems(): void {
    showPane("editor");
    openProblems(true);
    requestAnimationFrame(() => document.getElementById("workspace-problems")?.focus());
  }

  const { problem, code, isOnStack, isReturn, namesMember } = suspect;
  const lines = shortenTypeError(stopMessage(problem, locale));
  const needsArray = /Iterator<.*\[\]/.test(lines[0] ?? "");
  return (
    <div className={styles.suspect} data-type-error>
      <strong>{isOnStack || namesMember ? t.likely : t.possible}</strong>
      <code translate="no" className={styles.code}>
        {code}
      </code>
      {(needsArray || (isReturn && !namesMember)) && (
        <p>
          <FailureMessage text={needsArray ? t.iterator : t.wrongReturn} />
        </p>
      )}
      {lines.map((line, index) => (
        <p key={index} className={styles.message}>
          {line}
        </p>
      ))}
      <div>
        <Place at={problem} />
        {problems.length > 1 && (
          <Button size="small" kind="quiet" onClick={showProblems}>
            {fill(t.all, { count: problems.length })}
          </Button>
        )}
      </div>
    </div>
  );
}
