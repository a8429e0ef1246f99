import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import type { PanelProps } from "../../store/store";
import styles from "./fix-review.module.css";
import { fixReviewWords } from "./words";

type Props = Omit<PanelProps, "store">;

/** Tells the student beforehand what the review will ask of a fix. */
export function FixReviewNotice({ state: { variant, status }, locale }: Props) {
  const words = fixReviewWords[locale];
  if (!variant?.review || status?.grade?.verdict === "passed") return null;
  return (
    <details className={styles.notice}>
      <summary>{words.notice}</summary>
      <ul>
        <li>{words.lasts}</li>
        <li>{words.harmless}</li>
        {variant.bugs.length > 0 && <li>{words.tested}</li>}
      </ul>
    </details>
  );
}

/** The review while it runs, or its objections. The terminal announces the same text to screen readers. */
export function FixReviewProgress({ state: { variant, status }, locale }: Props) {
  const words = fixReviewWords[locale];
  const { verdict, reached, review } = status?.grade ?? {};
  if (!review || verdict !== "open") return null;
  if (review.state === "objected") {
    return (
      <Notice tone="warn" title={words.objected}>
        <ul className={styles.list}>
          {review.objections.map(({ text, subject }) => (
            <li key={text.en}>
              {inlineMarkup(text[locale])} {subject && inlineMarkup(subject[locale])}
            </li>
          ))}
        </ul>
        <p>{review.objections.some(({ isFinal }) => isFinal) ? words.startOver : words.improve}</p>
      </Notice>
    );
  }
  if (review.state === "waiting")
    return reached === variant?.goals.length && <Notice tone="info" title={words.waiting} />;
  return (
    <Notice tone="info" title={words.running}>
      <ol className={styles.steps}>
        {review.steps.map((step, i) => (
          <li key={step.en}>
            <StatusMark status={i < review.steps.length - 1 ? "passed" : "running"}>
              {inlineMarkup(step[locale])}
            </StatusMark>
          </li>
        ))}
      </ol>
    </Notice>
  );
}
