import { useEffect, useId, useState } from "react";
import { shuffledCauses, unknownCause, type CommandOutput } from "@/lib/contract/mission-diagnosis";
import { taskPercentages } from "@/lib/contract/mission-score";
import type { Variant } from "@/lib/contract/mission-variant";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import type { PanelProps } from "../../store/store";
import styles from "./diagnosis.module.css";
import { LinePicker } from "./line-picker";
import { diagnosisWords } from "./words";

interface Props extends PanelProps {
  readonly variant: Variant;
  readonly onClose: () => void;
}

/** The terminal's output. It is fetched again after each input, and when a command ends. */
function useOutputs({ store, state }: Omit<PanelProps, "locale">): readonly CommandOutput[] {
  const [outputs, setOutputs] = useState<readonly CommandOutput[]>([]);
  const { isBusy, isBooting, grade } = state.status ?? {};
  const reached = grade?.reached;
  useEffect(() => {
    let isCurrent = true;
    void store.outputs().then((fetched) => isCurrent && setOutputs(fetched));
    return () => void (isCurrent = false);
  }, [store, state.changes, isBusy, isBooting, reached]);
  return outputs;
}

/**
 * Saves each choice as a draft at once, so that it counts however the page or the exam ends. It has
 * no `form` element, because Enter in the search field must not finish the task.
 */
export function DiagnosisForm({ store, state, locale, variant, onClose }: Props) {
  const words = diagnosisWords[locale];
  const name = useId();
  const { diagnosis, awaitsDiagnosis } = state.status?.grade ?? {};
  const [cause, setCause] = useState(diagnosis?.cause);
  const [pickedLine, setPickedLine] = useState(diagnosis?.line ?? "");
  const needsLine = cause !== undefined && cause !== unknownCause;
  const line = needsLine ? pickedLine : "";

  function choose(id: string, chosenLine: string, isDraft = true): void {
    setCause(id);
    setPickedLine(chosenLine);
    store.send({
      type: "diagnose",
      cause: id,
      line: id === unknownCause ? "" : chosenLine,
      isDraft,
    });
  }

  const outputs = useOutputs({ store, state });
  const choices = [
    ...shuffledCauses(variant.possibleCauses ?? [], variant.seed).map(({ id, label }) => ({
      id,
      label: label[locale],
    })),
    { id: unknownCause, label: words.unknown },
  ];

  return (
    <>
      <fieldset className={styles.stack}>
        <legend>{words.cause}</legend>
        {choices.map(({ id, label }) => (
          <label key={id} className={styles.choice}>
            <input
              type="radio"
              name={name}
              checked={id === cause}
              onChange={() => choose(id, pickedLine)}
            />
            <span>{inlineMarkup(label)}</span>
          </label>
        ))}
      </fieldset>
      {needsLine && (
        <fieldset className={styles.stack}>
          <legend>{words.evidence}</legend>
          <LinePicker
            outputs={outputs}
            line={line}
            onPick={(chosenLine) => choose(cause, chosenLine)}
            locale={locale}
          />
          {line ? (
            <samp className={styles.chosen} translate="no">
              {line.trim()}
            </samp>
          ) : (
            <p className={styles.note}>
              {words.noLine(taskPercentages.fix + taskPercentages.cause)}
            </p>
          )}
        </fieldset>
      )}
      <div className={styles.actions}>
        <Button
          kind="primary"
          disabled={cause === undefined}
          onClick={() => {
            if (awaitsDiagnosis && cause !== undefined) choose(cause, pickedLine, false);
            onClose();
          }}
        >
          {!awaitsDiagnosis
            ? words.save
            : line || !needsLine
              ? words.handIn
              : words.handInWithoutLine}
        </Button>
        {!awaitsDiagnosis && cause === undefined && (
          <Button kind="quiet" onClick={onClose}>
            {words.cancel}
          </Button>
        )}
      </div>
    </>
  );
}
