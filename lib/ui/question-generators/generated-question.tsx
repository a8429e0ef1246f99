"use client";

import { useCallback, useEffect, useEffectEvent, useRef, useState } from "react";
import type { Generated, GeneratedQuestionProps } from "@/lib/contract/generated-question";
import { messageOf } from "@/lib/contract/message-of";
import * as messages from "@/lib/i18n/messages/generated-question";
import * as lessonMessages from "@/lib/i18n/messages/lesson";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Button } from "../primitives/button";
import { Code } from "../primitives/code";
import { Notice } from "../primitives/notice";
import { Question } from "../quiz/question";
import styles from "./generated-question.module.css";
import { Given } from "./given";
import { findWithholding, loadGenerator } from "./load-generator";
import { questionView } from "./question-view";

type State =
  | { readonly status: "loading" | "not-loaded" }
  | { readonly status: "withheld"; readonly reason: "reference" | "exam" }
  | { readonly status: "not-generated"; readonly error: string }
  | ({ readonly status: "ready" } & Generated);

/** Loads a generator, and asks its question for a seed. Another generator or seed starts afresh. */
export function GeneratedQuestion(props: GeneratedQuestionProps) {
  return <OneQuestion key={`${props.generator.id} ${props.seed}`} {...props} />;
}

function OneQuestion(props: GeneratedQuestionProps) {
  const { generator, seed, locale, onAnswer, onError } = props;
  const words = messages[locale];
  const { value, failure } = useLoaded(
    useCallback(() => prepare(generator.script, seed), [generator.script, seed]),
  );
  const state: State = value ?? { status: failure ? "not-loaded" : "loading" };
  const [answered, setAnswered] = useState<ReadonlySet<string> | null>(null);
  const root = useRef<HTMLDivElement>(null);

  const hasFailed = state.status !== "ready" && state.status !== "loading";
  const reportError = useEffectEvent(() => onError?.());
  useEffect(() => {
    if (hasFailed) reportError();
  }, [hasFailed]);

  function retry(): void {
    failure?.retry();
    // The button that had the focus goes away.
    root.current?.focus();
  }

  return (
    <div ref={root} tabIndex={-1} className={styles.generated} data-generator={generator.id}>
      {state.status === "loading" && (
        <p role="status" className={styles.loading}>
          {words.loading}
        </p>
      )}
      {state.status === "not-loaded" && (
        <>
          <Notice tone="fail" role="alert" title={words.notLoaded}>
            {words.notLoadedAdvice}
          </Notice>
          <div>
            <Button onClick={retry}>{words.again}</Button>
          </div>
        </>
      )}
      {state.status === "withheld" && (
        <Notice tone="warn" role="alert" title={words.notLoaded}>
          {state.reason === "exam" ? lessonMessages[locale].quiz.withheld : words.withheld}
        </Notice>
      )}
      {state.status === "not-generated" && (
        <Notice tone="fail" role="alert" title={words.notGenerated}>
          {words.notGeneratedAdvice} <Code>{`${generator.id}, seed ${seed}: ${state.error}`}</Code>
        </Notice>
      )}
      {state.status === "ready" && (
        <>
          <Given parts={state.question.given} locale={locale} />
          <Question
            question={questionView(generator.id, state, locale)}
            strings={lessonMessages[locale].quiz}
            answered={answered}
            onAnswer={(chosen, correct) => {
              setAnswered(chosen);
              onAnswer(correct);
            }}
          />
        </>
      )}
    </div>
  );
}

async function prepare(script: string, seed: number): Promise<State> {
  const generator = await loadGenerator(script).catch(async (error: unknown) => {
    const reason = await findWithholding(script);
    if (!reason) throw error;
    return reason;
  });
  if (typeof generator === "string") return { status: "withheld", reason: generator };
  try {
    return { status: "ready", ...(await generator.generate(seed)) };
  } catch (error) {
    return { status: "not-generated", error: messageOf(error) };
  }
}
