"use client";
import { Dices, Play } from "lucide";
import { type ReactNode, useId } from "react";
import { isStaticSite } from "@/lib/browser/site-url";
import { scoreOf } from "@/lib/contract/open-problem";
import type { Report } from "@/lib/contract/report";
import * as words from "@/lib/i18n/messages/score";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { ScoreCard } from "@/lib/ui/score/score-card";
import { useWorkspace } from "../context";
import { DebugContext, useDebugTools } from "../debug/context";
import { TestConsole } from "../values/test-console";
import { useLocale } from "../words";
import { FailureDetails } from "./failure-details";
import styles from "./open-problem.module.css";
import results from "./results.module.css";
import { StopNotice } from "./stop-notice";

interface Props {
  /** The report that the pane shows, if there is one. */
  readonly report: Report | undefined;
  readonly onServer: boolean;
}

/** The lab's open problem: its score, the reason why there is none, or an invitation. */
export function OpenProblem({ report, onServer }: Props): ReactNode {
  const locale = useLocale();
  const text = words[locale];
  const title = useId();
  const { lab, say, services, run, goToStage, taskPage, isAtOpenProblem, afterChallenge } =
    useWorkspace();
  const tools = useDebugTools();
  const { openProblem } = lab;
  if (!openProblem) return null;
  const result = report?.openProblem;
  const score = report && scoreOf(report);
  const test = result?.test;
  // A static site has no server to submit to.
  const seedHere = isStaticSite() ? text.seed : text.here;

  return (
    <section className={styles.problem} aria-labelledby={title}>
      <h3 id={title}>
        {say(openProblem.title)} <span className={results.quiet}>{text.optional}</span>
      </h3>
      {!result && <p>{text.invitation}</p>}
      {result && !score && <strong>{text.noScore}</strong>}
      {result?.stop && (
        <StopNotice
          stop={result.stop}
          seed={result.seed}
          engine={report?.engine ?? ""}
          hasFinishedStages={false}
        />
      )}
      {test?.failure && (
        // The debugging tools would repeat the graded run, which has another seed.
        <DebugContext value={{ ...tools, shown: undefined }}>
          <div>
            <FailureDetails result={test} failure={test.failure} />
          </div>
        </DebugContext>
      )}
      {score && <ScoreCard score={score} locale={locale} loadLens={services.loadLens} />}
      {test && result.stop?.code !== "compile-error" && (
        <TestConsole result={test} seed={result.seed} />
      )}
      {result && (
        <p className={results.quiet}>{(onServer ? text.onServer : seedHere)(result.seed)}</p>
      )}
      <div className={styles.actions}>
        {taskPage !== openProblem.id && (
          <Button size="small" onClick={() => goToStage(openProblem.id)}>
            {text.open}
          </Button>
        )}
        {!result && isAtOpenProblem && (
          <Button size="small" onClick={() => run.start()}>
            <Icon of={Play} /> {text.run}
          </Button>
        )}
        {result && onServer && (
          <Button size="small" onClick={() => run.scoreWith(result.seed)}>
            <Icon of={Play} /> {text.repeat}
          </Button>
        )}
        {result && (
          <Button size="small" onClick={() => run.scoreWith(randomSeed())}>
            <Icon of={Dices} /> {text.otherSeed}
          </Button>
        )}
        {score && afterChallenge}
      </div>
    </section>
  );
}

function randomSeed(): number {
  return Math.floor(Math.random() * 1_000_000);
}
