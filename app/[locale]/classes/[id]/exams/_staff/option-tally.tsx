import { max, min, sum } from "d3-array";
import type { ReactNode } from "react";
import type { OptionTally, WordingTally } from "@/lib/classes/reports/answer-tally";
import type { MistakeTally } from "@/lib/classes/reports/common-mistakes";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/class-exams";
import { markup, renderQuestionText } from "@/lib/ui/question-generators/markup";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "./results.module.css";

/** Whether a wrong option was more popular than the key, which often means that the key is wrong. */
export function doubtsKey({ several, options }: WordingTally): boolean {
  const countsOf = (verdict: OptionTally["verdict"]) =>
    options.filter((each) => each.verdict === verdict).map(({ chosen }) => chosen);
  // A student needs all right options of a question with several, and otherwise any one.
  const key = several ? min(countsOf("right")) : max(countsOf("right"));
  return key !== undefined && countsOf("wrong").some((chosen) => chosen > key);
}

interface Props {
  locale: Locale;
  wordings: readonly WordingTally[];
}

/** A class can type as many different numbers as it has students. */
const mostWrongNumbers = 5;

/** A bar for each option or typed number, with the number of students who gave it. */
export function OptionBars({ locale, wordings }: Props): ReactNode {
  const { results, tasks } = messages[locale];
  const answered = wordings.filter(({ students }) => students > 0);
  return answered.map(({ prompt, several, number, options, students, unanswered }, index) => {
    const wrong = options.filter((each) => each.verdict !== "right" && !each.isUnreadable);
    const rare = number ? wrong.slice(mostWrongNumbers) : [];
    const shown = options.filter((each) => each.offered > 0 && !rare.includes(each));
    return (
      <div key={index} className={styles.wording}>
        {answered.length > 1 && <small>{markup(prompt[locale])}</small>}
        {several && <small>{results.needsAll}</small>}
        <ul className={styles.options}>
          {shown.map(({ id, text, chosen, verdict, isUnreadable }) => (
            <Bar key={id} count={chosen} total={students} isKey={verdict === "right"}>
              <AnswerText locale={locale} text={text} isUnreadable={isUnreadable} />{" "}
              {(verdict === "right" || verdict === "mixed") && (
                <StatusMark status={verdict === "right" ? "passed" : "warning"}>
                  {results.verdicts[verdict]}
                </StatusMark>
              )}
            </Bar>
          ))}
          {rare.length > 0 && (
            <Bar count={sum(rare, ({ chosen }) => chosen)} total={students} isKey={false}>
              <span className={styles.quiet}>{results.otherNumbers}</span>
            </Bar>
          )}
          {unanswered > 0 && (
            <Bar count={unanswered} total={students} isKey={false}>
              <span className={styles.quiet}>{tasks.states.unanswered}</span>
            </Bar>
          )}
        </ul>
      </div>
    );
  });
}

interface AnswerProps {
  locale: Locale;
  text: OptionTally["text"];
  isUnreadable?: boolean | undefined;
}

/** An option or a number. A student's text that has no clear value is shown as it is, with a mark. */
export function AnswerText({ locale, text, isUnreadable }: AnswerProps): ReactNode {
  if (!isUnreadable) return renderQuestionText(text, locale);
  return (
    <>
      <span className={styles.typed}>{text[locale]}</span>{" "}
      <StatusMark status="warning">{messages[locale].results.unreadable}</StatusMark>
    </>
  );
}

/** A bar for each of a generated question's common mistakes, with one student's answer. */
export function MistakeBars({ locale, tally }: { locale: Locale; tally: MistakeTally }): ReactNode {
  const { results } = messages[locale];
  return (
    <>
      <small>{results.commonMistakes}</small>
      <ul className={styles.options}>
        {tally.mistakes.map(({ answer, isUnreadable, reason, chosen }, index) => (
          <Bar key={index} count={chosen} total={tally.answers} isKey={false}>
            <div className={styles.quiet}>
              {results.example}
              <AnswerText locale={locale} text={answer} isUnreadable={isUnreadable} />
            </div>
            {reason && renderQuestionText(reason, locale)}
          </Bar>
        ))}
      </ul>
    </>
  );
}

interface BarProps {
  count: number;
  total: number;
  isKey: boolean;
  children: ReactNode;
}

function Bar({ count, total, isKey, children }: BarProps) {
  return (
    <li>
      <span className={styles.count}>{count}</span>
      <span className={styles.track} aria-hidden>
        <span
          className={isKey ? styles.key : undefined}
          style={{ inlineSize: `${(100 * count) / total}%` }}
        />
      </span>
      <div>{children}</div>
    </li>
  );
}
