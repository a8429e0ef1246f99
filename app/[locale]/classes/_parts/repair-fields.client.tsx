"use client";

import { type ReactNode, useState } from "react";
import type * as messages from "@/lib/i18n/messages/class-exams";
import { classNames } from "@/lib/ui/primitives/class-names";
import shared from "./classes.module.css";
import { Checkbox, Choice, Input } from "./fields.client";
import { JsonField } from "./forms.client";
import { type Option, setSelected } from "./options";
import styles from "./repair.module.css";

/** A question's prompt with its options, rendered on the server. */
export interface TickableWording {
  readonly prompt: ReactNode;
  readonly several: boolean;
  readonly options: readonly {
    readonly id: string;
    readonly text: ReactNode;
    /** Says how many students chose it. */
    readonly note: string;
    readonly isRight: boolean;
  }[];
}

type TypedKey = Readonly<Record<"answer" | "tolerance", string>>;

interface Props {
  /** The corrections to choose from. The first one is preselected. */
  choices: readonly Option[];
  /** Empty unless it is a quiz's question. */
  wordings: readonly TickableWording[];
  /** The key of a quiz's numeric question. */
  number: (TypedKey & { readonly unit: string | undefined }) | undefined;
  /** Whether the key comes from an earlier repair. */
  isRepaired: boolean;
  words: typeof messages.en.correction.fields;
}

/** The choice of a correction and, where it has one, of the right options or number. */
export function RepairFields({ choices, wordings, number, isRepaired, words }: Props): ReactNode {
  const [correction, setCorrection] = useState(choices[0]?.value);
  const [edited, setEdited] = useState<ReadonlySet<string>>();
  const isFullCredit = correction === "full-credit";
  const takesKey = isFullCredit || correction === "ticked-key";
  const takesTicks = wordings.length > 0 && takesKey;
  // Full credit must not confirm the key that may be its cause, so it starts without ticks.
  const startsEmpty = isFullCredit && !isRepaired;
  const [editedKey, setEditedKey] = useState<TypedKey>();
  const { answer = "", tolerance = "" } = editedKey ?? (startsEmpty ? undefined : number) ?? {};
  const preselected = startsEmpty ? [] : wordings.flatMap(({ options }) => options);
  const ticked = edited ?? new Set(preselected.flatMap(({ id, isRight }) => (isRight ? id : [])));
  const getHint = (several: boolean): string => {
    if (isFullCredit) return words.shownHint;
    return several ? words.allHint : words.anyHint;
  };
  return (
    <>
      <Choice
        name="correction"
        label={words.label}
        options={choices}
        value={correction}
        onChange={({ target }) => setCorrection(target.value)}
      />
      {number && takesKey && (
        <>
          <JsonField name="number" value={{ answer, tolerance }} />
          <Input
            name="answer"
            label={words.answer}
            note={number.unit}
            hint={isFullCredit ? words.shownNumberHint : undefined}
            required={!isFullCredit}
            value={answer}
            onChange={({ target }) => setEditedKey({ answer: target.value, tolerance })}
          />
          <Input
            name="tolerance"
            label={words.tolerance}
            hint={words.toleranceHint}
            value={tolerance}
            onChange={({ target }) => setEditedKey({ answer, tolerance: target.value })}
          />
        </>
      )}
      {takesTicks && <JsonField name="options" value={[...ticked]} />}
      {takesTicks &&
        wordings.map(({ prompt, several, options }) => (
          <fieldset key={options[0]?.id} className={classNames(shared.group, styles.wording)}>
            <legend>{isFullCredit ? words.shown : words.counted}</legend>
            <div className={styles.prompt}>{prompt}</div>
            {options.map(({ id, text, note }) => (
              <Checkbox
                key={id}
                checked={ticked.has(id)}
                onChange={(isOn) => setEdited(setSelected(ticked, [id], isOn))}
              >
                {text} <small>{note}</small>
              </Checkbox>
            ))}
            <p className={styles.hint}>{getHint(several)}</p>
          </fieldset>
        ))}
    </>
  );
}
