import { useEffect, useId, useRef, useState } from "react";
import { taskPercentages } from "@/lib/contract/mission-score";
import { Button } from "@/lib/ui/primitives/button";
import type { PanelProps } from "../../store/store";
import { DiagnosisForm } from "./diagnosis-form";
import styles from "./diagnosis.module.css";
import { NamedCause } from "./named-cause";
import { diagnosisWords } from "./words";

/** Asks for the cause and its evidence, if the mission wants a diagnosis. It never says whether they are right. Key it by the state's `boots`. */
export function DiagnosisPanel({ store, state, locale }: PanelProps) {
  const words = diagnosisWords[locale];
  const titleId = useId();
  const title = useRef<HTMLHeadingElement>(null);
  const [isEditing, setIsEditing] = useState(false);
  const { variant, status } = state;
  const isDue = Boolean(status?.grade?.awaitsDiagnosis) && status?.resuming === undefined;
  // The panel is below the story, so it may be out of view when the fix is complete.
  useEffect(() => {
    if (isDue) title.current?.parentElement?.scrollIntoView({ block: "nearest" });
  }, [isDue]);
  if (!variant?.asksDiagnosis || !status?.grade || status.isBooting) return null;
  const { verdict, diagnosis, awaitsDiagnosis } = status.grade;
  const isHandedIn = verdict === "passed" && !awaitsDiagnosis;
  const hasForm = !isHandedIn && (isEditing || awaitsDiagnosis);
  // The pressed button disappears, so the focus moves to the heading.
  const edit = (isOpen: boolean): void => {
    setIsEditing(isOpen);
    title.current?.focus();
  };
  return (
    <section className={styles.panel} aria-labelledby={titleId} data-needs-room={hasForm}>
      <h2 id={titleId} ref={title} tabIndex={-1}>
        {words.title}
      </h2>
      {!isHandedIn && (
        <p className={styles.note}>
          {words.intro(taskPercentages.fix)}
          {words.changeable}
        </p>
      )}
      <div role="status" className={styles.saved}>
        {diagnosis && !hasForm && (
          <NamedCause diagnosis={diagnosis} causes={variant.possibleCauses} locale={locale} />
        )}
      </div>
      {hasForm && (
        <DiagnosisForm
          store={store}
          state={state}
          locale={locale}
          variant={variant}
          onClose={() => edit(false)}
        />
      )}
      {!hasForm && !isHandedIn && (
        <div className={styles.actions}>
          <Button onClick={() => edit(true)}>{diagnosis ? words.change : words.open}</Button>
        </div>
      )}
    </section>
  );
}
