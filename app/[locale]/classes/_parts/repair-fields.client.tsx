"use client";

import { type ReactNode, useState } from "react";
import { classNames } from "@/lib/ui/primitives/class-names";
import shared from "./classes.module.css";
import { Checkbox, Choice } from "./fields.client";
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

interface Props {
  /** The corrections to choose from. The first one is preselected. */
  choices: readonly Option[];
  /** Empty unless it is a quiz's question. */
  wordings: readonly TickableWording[];
  /** Whether the key comes from an earlier repair. */
  isRepaired: boolean;
  words: Record<"label" | "counted" | "shown" | "anyHint" | "allHint" | "shownHint", string>;
}

/** The choice of a correction and, where it has one, of the right options. */
export function RepairFields({ choices, wordings, isRepaired, words }: Props): ReactNode {
  const [correction, setCorrection] = useState(choices[0]?.value);
  const [edited, setEdited] = useState<ReadonlySet<string>>();
  const isFullCredit = correction === "full-credit";
  const takesTicks = wordings.length > 0 && (isFullCredit || correction === "ticked-key");
  // Full credit must not confirm the key that may be its cause, so it starts without ticks.
  const preselected = isFullCredit && !isRepaired ? [] : wordings.flatMap(({ options }) => options);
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
