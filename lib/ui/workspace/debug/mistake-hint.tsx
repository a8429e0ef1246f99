"use client";
import { type ReactNode, useCallback } from "react";
import { matchingMistakes } from "@/lib/contract/known-mistakes";
import type { Failure } from "@/lib/contract/report";
import { fillCount } from "@/lib/i18n/fill-count";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { useWorkspace } from "../context";
import { useWords } from "../words";
import styles from "./debug.module.css";

interface Props {
  readonly test: string;
  readonly failure: Failure;
}

/** Closed at first, so that students who want to find the bug themselves can. */
export function MistakeHint({ test, failure }: Props): ReactNode {
  const t = useWords().debug;
  const { services, say } = useWorkspace();
  const known = useLoaded(useCallback(() => services.debugging.knownMistakes(), [services]));
  const mistakes = matchingMistakes(known.value ?? [], test, failure);
  if (mistakes.length === 0) return null;
  return (
    <details className={styles.hint} data-mistake-hint>
      <summary>{t.hint}</summary>
      <p>{fillCount(t.hintHelp, mistakes.length)}</p>
      <ul>
        {mistakes.map((mistake, index) => (
          <li key={index}>{inlineMarkup(say(mistake))}</li>
        ))}
      </ul>
    </details>
  );
}
