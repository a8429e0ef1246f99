import { useMemo } from "react";
import type { LabMessage, TestTitle } from "@/lib/contract/lab";
import type { CallQuestion } from "@/lib/grader/oral/call-question";
import type { Question } from "@/lib/grader/oral/sheet";
import type { TraceQuestion } from "@/lib/grader/oral/trace-question";
import * as messages from "@/lib/i18n/messages/class-oral";
import { Code } from "@/lib/ui/primitives/code";
import { FailureText } from "@/lib/ui/progress/report-list";
import { field } from "@/lib/ui/trace-viewer/model/fields";
import { modelOf } from "@/lib/ui/trace-viewer/model/trace-model";
import styles from "./oral.module.css";
import { EventText, type Reading, Values } from "./parts";

interface AnswerTextProps extends Reading {
  readonly question: Question;
  readonly tests: readonly TestTitle[];
  readonly labMessages: readonly LabMessage[] | undefined;
}

const listedTests = 4;

/** The examiner's side. */
export function AnswerText({ question, tests, labMessages, ...reading }: AnswerTextProps) {
  const { locale } = reading;
  const words = messages[locale];
  const titleOf = (test: string) => tests.find(({ id }) => id === test)?.title[locale] ?? test;
  if (question.kind !== "change") {
    return (
      <>
        {question.kind === "trace" ? (
          <Reactions question={question} {...reading} />
        ) : (
          <Steps question={question} {...reading} />
        )}
        <p className={styles.label}>{words.fromTest(titleOf(question.test))}</p>
      </>
    );
  }
  const { failed, failure } = question;
  return (
    <>
      <p>{words.change.failed(failed.length, question.tests)}</p>
      <ul>
        {failed.slice(0, listedTests).map((test) => (
          <li key={test}>{titleOf(test)}</li>
        ))}
        {failed.length > listedTests && <li>{words.change.more(failed.length - listedTests)}</li>}
      </ul>
      <p>{words.change.first}</p>
      <FailureText locale={locale} failure={failure} messages={labMessages} />
    </>
  );
}

function Reactions({ question, ...reading }: Reading & { question: TraceQuestion }) {
  const { trace, reactions, lines } = question;
  const model = useMemo(() => modelOf(trace), [trace]);
  // A broadcast shows its message and its line once.
  const details = reactions.map(({ event, at }) =>
    JSON.stringify([at, field(trace.events[event]?.detail ?? null, "message")]),
  );
  const isNew = (index: number): boolean => details[index] !== details[index - 1];
  return (
    <>
      <p>{messages[reading.locale].trace.next}</p>
      <ol className={styles.events}>
        {reactions.map(({ event, at }, index) => (
          <li key={event}>
            <EventText model={model} index={event} showsMessage={isNew(index)} {...reading} />
            {at && isNew(index) && (
              <Code className={styles.detail}>{`${at.file}:${at.line} · ${lines[index]}`}</Code>
            )}
          </li>
        ))}
      </ol>
    </>
  );
}

function Steps({ question: { steps, changed }, locale }: Reading & { question: CallQuestion }) {
  const { line: lineName, call: words } = messages[locale];
  return (
    <>
      {steps.length > 0 && (
        <ol className={styles.events}>
          {steps.map(({ kind, line, value }, index) => (
            <li key={index}>
              <span className={styles.label}>{lineName(line)}</span> {words.steps[kind]}{" "}
              {value === null ? words.unprintable : <Code>{value}</Code>}
            </li>
          ))}
        </ol>
      )}
      {changed.length > 0 && (
        <>
          <p>{words.changed}</p>
          <Values values={changed} />
        </>
      )}
    </>
  );
}
