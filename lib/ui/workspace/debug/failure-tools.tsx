"use client";
import { Bug, ChartNoAxesGantt, FileCode } from "lucide";
import { type ReactNode, useCallback } from "react";
import { matchingMistakes } from "@/lib/contract/known-mistakes";
import type { TestTitle } from "@/lib/contract/lab";
import type { Failure } from "@/lib/contract/report";
import { fillCount } from "@/lib/i18n/fill-count";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { useWorkspace } from "../context";
import { useMediaQuery } from "../use-media-query";
import { SeeValues } from "../values/see-values";
import { useWords } from "../words";
import { useDebugTools } from "./context";
import styles from "./debug.module.css";
import { expectsTrace } from "./repeated-failure";

interface Props {
  readonly test: TestTitle;
  readonly failure: Failure;
}

/** Help with a visible test's failure: a hint, its values, trace and code, and the debugger. */
export function FailureTools({ test, failure }: Props): ReactNode {
  const t = useWords();
  const { dock, lab } = useWorkspace();
  const { runOnly, isPartial, shown } = useDebugTools();
  // The browsers of phones and tablets have no developer tools.
  const isTouchDevice = useMediaQuery("(pointer: coarse) and (hover: none)");
  const result = shown?.tests.find(({ id }) => id === test.id);
  if (test.hidden) return null;
  return (
    <div className={styles.tools}>
      <MistakeHint test={test} failure={failure} />
      <div className={styles.actions}>
        <SeeValues test={test.id} />
        {shown && result && expectsTrace(result, shown.tests) && (
          <Button
            size="small"
            onClick={() => dock.open({ view: "trace", test: test.id, run: shown })}
          >
            <Icon of={ChartNoAxesGantt} /> {t.dock.trace}
          </Button>
        )}
        {shown && !lab.isBreakIt && (
          <Button
            size="small"
            onClick={() => dock.open({ view: "source", test: test.id, run: shown })}
          >
            <Icon of={FileCode} /> {t.dock.source}
          </Button>
        )}
        {!isPartial && !isTouchDevice && (
          <Button
            size="small"
            onClick={() => runOnly({ title: test.title, tests: [test.id] }, { debug: true })}
          >
            <Icon of={Bug} /> {t.debug.debug}
          </Button>
        )}
      </div>
    </div>
  );
}

/** Closed at first, so that students who want to find the bug themselves can. */
function MistakeHint({ test, failure }: Props): ReactNode {
  const t = useWords().debug;
  const { services, say } = useWorkspace();
  const known = useLoaded(useCallback(() => services.debugging.knownMistakes(), [services]));
  const mistakes = matchingMistakes(known.value ?? [], test.id, failure);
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
