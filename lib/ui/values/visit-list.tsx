"use client";
import { Fragment, type ReactNode, useState } from "react";
import { keptVisits, type Step, type Variable, type Visit } from "@/lib/contract/inspection";
import { isSameValue } from "@/lib/contract/value";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { formatMoment } from "./moment";
import { canUnfold, Preview, ValueTree } from "./value-tree";
import styles from "./values.module.css";

interface Props {
  readonly visits: readonly Visit[];
  /** The number of visits that could be listed, if it is known. */
  readonly total: number | undefined;
  /** Asks for the batch that starts at a rank, and goes to the visit with the second rank. */
  readonly onShow: (start: number, rank: number) => void;
  readonly words: ValueWords;
}

/** The recorded visits of a site, and the gaps between them. */
export function VisitList({ visits, total = 0, onShow, words }: Props): ReactNode {
  /** The arguments are the ranks of the visits on either side. */
  function renderGap(before: number, after: number): ReactNode {
    const count = after - before - 1;
    if (count <= 0) return null;
    return (
      <li className={styles.gap}>
        {words.leftOut(count)}
        <button type="button" onClick={() => onShow(before + 1, before + 1)}>
          {count > keptVisits ? words.showNext(keptVisits) : words.showAll}
        </button>
        {count > keptVisits && (
          <button type="button" onClick={() => onShow(after - keptVisits, after - 1)}>
            {words.showPrevious(keptVisits)}
          </button>
        )}
      </li>
    );
  }
  return (
    <ol className={styles.code}>
      {visits.map((visit, index) => {
        const previous = visits[index - 1];
        return (
          <Fragment key={visit.number}>
            {renderGap(previous?.rank ?? 0, visit.rank)}
            {previous?.simulation !== undefined && previous.simulation !== visit.simulation && (
              <li className={styles.gap}>{words.newSimulation}</li>
            )}
            <li
              className={styles.visit}
              data-visit={visit.number}
              data-rank={visit.rank}
              tabIndex={-1}
            >
              <VisitValues visit={visit} words={words} />
            </li>
          </Fragment>
        );
      })}
      {renderGap(visits.at(-1)?.rank ?? 0, total + 1)}
    </ol>
  );
}

function VisitValues({
  visit,
  words,
}: {
  readonly visit: Visit;
  readonly words: ValueWords;
}): ReactNode {
  const known = visit.variables.filter(({ before, after }) => before ?? after);
  const used = known.filter(({ isUsed }) => isUsed);
  const [showsAll, setShowsAll] = useState(used.length === 0);
  const result = findResult(visit);
  return (
    <>
      <div className={styles.when}>
        <b>#{visit.number}</b> <span>{formatMoment(visit)}</span>
        {known.length > used.length && (
          <button type="button" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {words.others}
          </button>
        )}
      </div>
      {(showsAll ? known : used).map((variable, index) => (
        <VariableValue key={index} variable={variable} words={words} />
      ))}
      {result && (
        <ValueTree
          label={<span className={styles.result}>{words.steps[result.kind]}</span>}
          value={result.value}
          words={words}
        />
      )}
      {!visit.isFinished && <p className={styles.remark}>{words.unfinished}</p>}
    </>
  );
}

/** The value of a mere statement is left out if it is undefined, or a variable shows it already. */
function findResult({ steps, variables }: Visit): Step | undefined {
  const step = steps.at(-1);
  if (step?.kind !== "receives") return step;
  const { value } = step;
  const isEmpty = value.kind === "constant" && value.text === "undefined";
  const isShown = variables.some(
    (each) => each.isUsed && isSameValue(each.after ?? each.before, value),
  );
  return isEmpty || isShown ? undefined : step;
}

function VariableValue(props: {
  readonly variable: Variable;
  readonly words: ValueWords;
}): ReactNode {
  const { variable, words } = props;
  const { before, after } = variable;
  const name = <span className={after ? styles.changed : undefined}>{variable.name}</span>;
  if (!before || !after) {
    const value = before ?? after;
    return value && <ValueTree label={<>{name} =</>} value={value} words={words} />;
  }
  if (!canUnfold(before)) {
    const label = (
      <>
        {name} = <Preview value={before} /> →
      </>
    );
    return <ValueTree label={label} value={after} words={words} />;
  }
  const labelAt = (time: string): ReactNode => (
    <>
      {name} <small>{time}</small> =
    </>
  );
  return (
    <>
      <ValueTree label={labelAt(words.before)} value={before} words={words} />
      <ValueTree label={labelAt(words.after)} value={after} words={words} />
    </>
  );
}
