"use client";

/** Chooses the work to assign and, for a lab, a range of its stages. */
import { type ReactNode, useContext } from "react";
import { findSelectedIds, itemOfStages, labItem, labOf } from "@/lib/classes/model/item";
import { includesStage } from "@/lib/contract/split-stages";
import styles from "./classes.module.css";
import { Choice } from "./fields.client";
import type { ItemOptions, StageOption } from "./item-options";
import { TermsContext } from "./terms.client";

type Labels = Readonly<Record<"item" | "firstStage" | "lastStage", string>>;

export function ItemChoice({
  options,
  stagesByLab,
  labels,
}: ItemOptions & { labels: Labels }): ReactNode {
  const [item, choose] = useContext(TermsContext);
  const lab = labOf(item);
  const stages = lab ? (stagesByLab[lab] ?? []) : [];
  return (
    <>
      <Choice
        label={labels.item}
        options={options}
        value={lab ? labItem(lab) : item}
        onChange={({ target }) => choose(target.value)}
      />
      {lab && stages.length > 1 && <StageRange lab={lab} stages={stages} labels={labels} />}
      <input type="hidden" name="item" value={item} />
    </>
  );
}

interface RangeProps {
  lab: string;
  stages: readonly StageOption[];
  labels: Labels;
}

function StageRange({ lab, stages, labels }: RangeProps): ReactNode {
  const [item, choose] = useContext(TermsContext);
  const ids = findSelectedIds(item);
  const isChosen = (stage: StageOption) => !ids || includesStage(ids, stage);
  const first = Math.max(0, stages.findIndex(isChosen));
  const last = stages.findLastIndex(isChosen);

  function chooseRange(from: number, to: number): void {
    choose(itemOfStages(lab, stages, stages.slice(from, Math.max(from, to) + 1)));
  }

  const options = stages.map(({ title }, index) => ({ value: String(index), label: title }));
  return (
    <div className={styles.pair}>
      <Choice
        label={labels.firstStage}
        options={options.filter((_, index) => index === first || !stages[index]!.isGiven)}
        value={first}
        onChange={({ target }) => chooseRange(Number(target.value), last)}
      />
      <Choice
        label={labels.lastStage}
        options={options.slice(first)}
        value={last}
        onChange={({ target }) => chooseRange(first, Number(target.value))}
      />
    </div>
  );
}
