"use client";

import { useMemo, useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { LabeledRange } from "@/lib/ui/figure/labeled-range";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import type { FigureProps } from "@/lib/ui/figure/props";
import { explore, startForm } from "../figure";
import { strings as allStrings } from "./figure.words";
import { Nodes } from "./nodes";
import type { Explored, PreemptorForm, Sieve, Strings } from "./types";
import { pictureWords } from "./words";
import shared from "@/lib/ui/figure/figure.module.css";
import styles from "./preemption-figure.module.css";

const wishes = ["webBudget", "batchBudget", "nearCache", "never"] as const;

/** A pod that the reader gives a priority and a size, budgets for the others, and what preemption would do. */
export default function PreemptionFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [{ form, earlier }, set] = useState<{
    form: PreemptorForm;
    earlier: PreemptorForm | undefined;
  }>({ form: startForm, earlier: undefined });
  const now = useMemo(() => explore(form), [form]);
  const before = useMemo(
    () => (earlier === undefined ? undefined : explore(earlier).picture),
    [earlier],
  );
  const change = (part: Partial<PreemptorForm>) =>
    set({ form: { ...form, ...part }, earlier: form });

  return (
    <FigureLayout
      split="half"
      panel={
        <>
          <p className={styles.result} role="status">
            {strings.result(now)}
          </p>
          <form
            className={styles.controls}
            aria-label={strings.pod}
            onSubmit={(event) => event.preventDefault()}
          >
            <LabeledRange
              label={strings.priority}
              text={String(form.priority)}
              min={0}
              max={100}
              step={5}
              value={form.priority}
              onChange={(priority) => change({ priority })}
            />
            <LabeledRange
              label={strings.cpu}
              text={String(form.cpu / 1000)}
              min={1000}
              max={9000}
              step={500}
              value={form.cpu}
              onChange={(cpu) => change({ cpu })}
            />
            <div className={shared.wishes}>
              {wishes.map((wish) => (
                <label key={wish}>
                  <input
                    type="checkbox"
                    checked={form[wish]}
                    onChange={(event) => change({ [wish]: event.target.checked })}
                  />{" "}
                  {strings.wishes[wish]}
                </label>
              ))}
            </div>
          </form>
          {now.sieves.length > 0 && <Choice explored={now} strings={strings} />}
        </>
      }
    >
      <Nodes picture={now.picture} words={pictureWords[locale]} before={before} />
    </FigureLayout>
  );
}

/** The questions of the choice, as far as they had to be asked: nodes × criteria. */
function Choice({
  explored: { candidates, sieves },
  strings,
}: {
  readonly explored: Explored;
  readonly strings: Strings;
}) {
  return (
    <div className={styles.scroll}>
      <table className={styles.choice}>
        <caption>{strings.choice}</caption>
        <thead>
          <tr>
            <th scope="col">{strings.question}</th>
            {candidates.map(({ node }) => (
              <th key={node} scope="col">
                {node}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {sieves.map((sieve) => (
            <tr key={sieve.id}>
              <th scope="row">{strings.criteria[sieve.id]}</th>
              {candidates.map(({ node }) => (
                <Score key={node} sieve={sieve} node={node} strings={strings} />
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function Score({
  sieve: { id, scores },
  node,
  strings,
}: {
  readonly sieve: Sieve;
  readonly node: string;
  readonly strings: Strings;
}) {
  const found = scores.find((score) => score.node === node);
  if (found === undefined) {
    return (
      <td data-left="false">
        <span aria-hidden="true">–</span>
        <VisuallyHidden>{strings.outOfRace}</VisuallyHidden>
      </td>
    );
  }
  return (
    <td data-left={found.left}>
      {strings.value(id, found.score)}
      {found.left ? " ✓" : ""}
    </td>
  );
}
