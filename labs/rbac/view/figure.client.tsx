"use client";

import { useState } from "react";
import { FigureLayout } from "@/lib/ui/figure/figure-layout";
import { MoreButton } from "@/lib/ui/figure/more-button";
import type { FigureProps } from "@/lib/ui/figure/props";
import { useOutcome } from "@/lib/ui/figure/use-outcome";
import { decide, shownBindings, type BindingId, type Cell, type Matrix } from "../figure";
import { strings as allStrings, type MatrixStrings } from "./figure.words";
import styles from "./matrix-figure.module.css";

/** Bindings that the reader puts in and takes out, and a table of who may do what by them. Behind a button are all roles' rules, and a choice of the cell that tells the authorizer's reason. */
export default function MatrixFigure({ locale }: FigureProps) {
  const strings = allStrings[locale];
  const [on, setOn] = useState<ReadonlySet<BindingId>>(new Set<BindingId>(["viewers"]));
  const shown = useOutcome(decide, on);
  const [[row, column], choose] = useState<readonly [number, number]>([0, 0]);
  const [isOpen, setOpen] = useState(false);
  const toggle = (id: BindingId) =>
    setOn((set) => new Set(set.has(id) ? [...set].filter((one) => one !== id) : [...set, id]));
  const question = shown?.result.rows[row];
  const cell = question?.cells[column];

  if (shown === undefined) return null;

  return (
    <FigureLayout
      split="half"
      panel={
        <>
          <MoreButton label={strings.more} isOpen={isOpen} onChange={setOpen} />
          <fieldset className={styles.bindings}>
            <legend>{strings.bindings}</legend>
            {shownBindings.map(({ id, kind, role, subject, rules }) => (
              <label key={id} className={styles.binding} data-on={on.has(id)}>
                <input type="checkbox" checked={on.has(id)} onChange={() => toggle(id)} />
                <span>
                  <strong>{id}</strong> <small>{kind}</small>
                  <br />
                  {role} → {subject}
                  {(isOpen || on.has(id)) &&
                    (rules.length > 0 ? rules : [strings.missing]).map((rule) => (
                      <code translate="no" key={rule}>
                        {rule}
                      </code>
                    ))}
                </span>
              </label>
            ))}
          </fieldset>
        </>
      }
    >
      <Table
        matrix={shown.result}
        before={shown.before}
        strings={strings}
        chosen={[row, column]}
        choose={isOpen ? choose : undefined}
      />
      <p className={styles.reason} role="status" data-allowed={cell?.allowed ?? false}>
        {question !== undefined && cell !== undefined && (
          <>
            {strings.says(shown.result.people[column] ?? "", question.question, cell)}
            <br />
            <code translate="no">{cell.reason === "" ? strings.nothing : cell.reason}</code>
          </>
        )}
      </p>
    </FigureLayout>
  );
}

interface TableProps {
  readonly matrix: Matrix;
  readonly before: Matrix | undefined;
  readonly strings: MatrixStrings;
  readonly chosen: readonly [row: number, column: number];
  /** Without this, the cells are no buttons. */
  readonly choose: ((cell: readonly [row: number, column: number]) => void) | undefined;
}

function Table({ matrix, before, strings, chosen, choose }: TableProps) {
  return (
    <div className={styles.scroll} role="group" aria-label={strings.matrix}>
      <table className={styles.table}>
        <thead>
          <tr>
            <th scope="col">{strings.action}</th>
            {matrix.people.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {matrix.rows.map(({ question, cells }, row) => (
            <tr key={question}>
              <th scope="row">
                <code translate="no">{question}</code>
              </th>
              {cells.map((cell, column) => {
                const isChosen = chosen[0] === row && chosen[1] === column;
                const look = {
                  className: styles.cell,
                  "data-allowed": cell.allowed,
                  "data-changed": changed(cell, before?.rows[row]?.cells[column]),
                  "data-chosen": isChosen,
                  "aria-label": strings.cell(matrix.people[column] ?? "", question, cell.allowed),
                  children: <span aria-hidden>{cell.allowed ? "✓" : "–"}</span>,
                };
                return (
                  <td key={matrix.people[column]}>
                    {choose ? (
                      <button
                        {...look}
                        type="button"
                        aria-pressed={isChosen}
                        onClick={() => choose([row, column])}
                      />
                    ) : (
                      <span {...look} role="img" />
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

function changed(cell: Cell, before: Cell | undefined): boolean {
  return before !== undefined && (before.allowed !== cell.allowed || before.reason !== cell.reason);
}
