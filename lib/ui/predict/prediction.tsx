"use client";

import {
  Fragment,
  useEffect,
  useId,
  useRef,
  useState,
  type ChangeEvent,
  type FormEvent,
} from "react";
import { onPageRestored } from "@/lib/browser/page-restored";
import { isRight, longestAnswer, replyFits, valuesIn } from "@/lib/contract/prediction";
import { buttonClass } from "../primitives/button-class";
import styles from "./prediction.module.css";
import type { PredictionStore, PredictionView } from "./types";

interface Props extends PredictionView {
  readonly store?: PredictionStore;
  /** It can be answered only once. */
  readonly isFinal?: boolean;
}

const loadReader = () => import("./read-number");
const isPlainNumber = (text: string): boolean => text !== "" && Number.isFinite(Number(text));

/** Earlier releases stored a number as it was typed. */
async function loadAnswer(store: PredictionStore | undefined, kind: PredictionView["kind"]) {
  const stored = await store?.load();
  if (kind !== "number" || !stored || isPlainNumber(stored)) return stored;
  return (await loadReader()).readPredicted(stored, undefined).answer;
}

/**
 * A question whose outcome stays hidden until the reader has answered or skipped it. The outcome is in a <details>, so skipping
 * needs no script. `store` should stay the same object between renders.
 */
export function Prediction({ store, isFinal, ...view }: Props) {
  const { kind, choices, strings, unit } = view;
  const name = useId();
  const [draft, setDraft] = useState("");
  // It is undefined until the reader answers, and empty if they skip.
  const [givenAnswer, setGivenAnswer] = useState<string>();
  const [reminder, setReminder] = useState("");
  const root = useRef<HTMLDivElement>(null);
  const outcome = useRef<HTMLDetailsElement>(null);
  const hasAnswered = useRef(false);
  const focus = (selector: string) =>
    requestAnimationFrame(() => root.current?.querySelector<HTMLElement>(selector)?.focus());

  useEffect(() => {
    // A reader who skipped before this script ran has opened the <details>, and no handler has seen it.
    const wasSkipped = outcome.current?.open === true;
    const restore = (stored?: string): void => {
      // An answer that was given meanwhile is newer. An early skip is not, because the stored answer was not shown yet.
      setGivenAnswer((current) => current ?? stored ?? (wasSkipped ? "" : undefined));
      if (wasSkipped && stored === undefined && !hasAnswered.current)
        store?.save("", false).catch(() => setReminder(strings.notKept));
    };
    // Without storage, the question is simply asked again.
    loadAnswer(store, kind).then(restore, () => restore());
  }, [store, kind, strings.notKept]);

  useEffect(() => {
    async function reloadAnswer(): Promise<void> {
      const stored = await loadAnswer(store, kind).catch(() => undefined);
      // An answer that was given meanwhile is newer.
      if (stored !== undefined)
        setGivenAnswer((current) => (current === givenAnswer ? stored : current));
    }
    return onPageRestored(() => void reloadAnswer());
  }, [store, kind, givenAnswer]);

  function isComplete(answer: string): boolean {
    if (kind === "number") return isPlainNumber(answer);
    if (kind === "text") return answer.trim() !== "";
    const named = kind === "order" ? valuesIn(answer) : [answer];
    const count = choices.filter(({ value }) => named.includes(value)).length;
    return count === (kind === "order" ? choices.length : 1);
  }

  function reveal(answer: string): void {
    hasAnswered.current = true;
    setGivenAnswer(answer);
    setReminder("");
    store?.save(answer, isRight(view, answer)).catch(() => setReminder(strings.notKept));
    // The control that had the focus goes away. The verdict takes it, and is read out.
    focus("[data-verdict]");
  }

  function submit(event: FormEvent): void {
    event.preventDefault();
    // Plain digits need no reader, so they also work offline.
    if (kind === "number" && !/^(-?\d+(\.\d+)?)?$/.test(draft))
      submitNumber().catch(() => setReminder(strings.how));
    else if (isComplete(draft)) reveal(draft);
    else setReminder(strings.how);
  }

  async function submitNumber(): Promise<void> {
    const { answer, problem } = (await loadReader()).readPredicted(draft, unit);
    if (problem) setReminder(problem);
    else reveal(answer);
  }

  function reset(): void {
    setGivenAnswer(undefined);
    setDraft("");
    focus("input");
  }

  const isOpen = givenAnswer !== undefined;
  // A stored answer may name choices that the lesson no longer has.
  const answer = givenAnswer && isComplete(givenAnswer) ? givenAnswer : "";
  const shown = isOpen ? answer : draft;
  const picked = kind === "order" ? valuesIn(shown).filter(Boolean) : [shown];
  const togglePicked = (value: string) =>
    picked.includes(value) ? picked.filter((each) => each !== value) : [...picked, value];
  const verdict = answer ? (isRight(view, answer) ? "right" : "wrong") : "skipped";
  const reply = answer && view.replies.find(({ to }) => replyFits(view, to, answer))?.text;
  const controlProps = { form: `${name}form`, disabled: isOpen };
  // The numeric keyboards of phones have no minus sign.
  const keyboard = kind === "number" && Number(view.answer) >= 0 ? "decimal" : "text";
  const textInputProps = {
    ...controlProps,
    "aria-labelledby": `${name}how ${name}unit`,
    autoCapitalize: "off",
    autoComplete: "off",
    maxLength: longestAnswer,
    value: shown,
    onChange: (event: ChangeEvent<HTMLInputElement>) => setDraft(event.target.value),
  };

  return (
    <div
      ref={root}
      role="group"
      aria-labelledby={`${name}title`}
      className={styles.prediction}
      data-prediction={view.id}
      data-unanswered={isOpen ? undefined : ""}
    >
      <p id={`${name}title`} className={styles.title}>
        {strings.title}
      </p>
      <div id={`${name}question`}>{view.question}</div>
      {/* A reader view drops a form or a fieldset with all its text, so the choices are outside the form. */}
      <div data-answer>
        <div
          role="group"
          aria-labelledby={`${name}how`}
          aria-describedby={`${name}question`}
          className={styles.choices}
        >
          <p id={`${name}how`} className={styles.how}>
            {strings.how}
          </p>
          {choices.map(({ value, label }) => (
            <div key={value}>
              <label className={styles.choice}>
                <input
                  {...controlProps}
                  type={kind === "order" ? "checkbox" : "radio"}
                  name={name}
                  checked={picked.includes(value)}
                  onChange={() =>
                    setDraft(kind === "order" ? togglePicked(value).join(", ") : value)
                  }
                />
                {kind === "order" && <b aria-live="polite">{picked.indexOf(value) + 1 || ""}</b>}
                <span>{label}</span>
              </label>
            </div>
          ))}
          {choices.length === 0 && (
            <p className={styles.typed}>
              <input {...textInputProps} inputMode={keyboard} />
              <span id={`${name}unit`}>{unit}</span>
            </p>
          )}
        </div>
        <form id={controlProps.form} className={styles.actions} onSubmit={submit}>
          {!isOpen && (
            <button className={buttonClass({ kind: "primary" })}>{strings.submit}</button>
          )}
          <span role="status">{reminder}</span>
        </form>
      </div>
      <details
        ref={outcome}
        open={isOpen}
        onToggle={(event) => event.currentTarget.open && !isOpen && reveal("")}
      >
        <summary>{strings.skip}</summary>
        <div tabIndex={-1} data-verdict={verdict} className={styles.verdict}>
          <p>
            {verdict !== "skipped" && <strong>{strings[verdict]} </strong>}
            {strings.answer}
            {(kind === "order" ? valuesIn(view.answer) : [view.answer]).map((value, index) => (
              <Fragment key={value}>
                {index > 0 && " → "}
                {choices.find((choice) => choice.value === value)?.label ?? value}
              </Fragment>
            ))}
            {unit && ` ${unit}`}
          </p>
          {reply}
        </div>
        {view.outcome}
        {!isFinal && (
          <button type="button" className={styles.again} onClick={reset}>
            {strings.again}
          </button>
        )}
      </details>
    </div>
  );
}
