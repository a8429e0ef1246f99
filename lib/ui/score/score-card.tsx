"use client";
import { type ReactNode, useCallback, useId, useState } from "react";
import { formatLead, formatScore, leadOf, type Score } from "@/lib/contract/score";
import type { Locale } from "@/lib/i18n/locales";
import * as words from "@/lib/i18n/messages/score";
import { Boundary } from "@/lib/ui/loading/boundary";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { useLoaded } from "@/lib/ui/loading/use-loaded";
import { Table } from "../primitives/table";
import { VisuallyHidden } from "../primitives/visually-hidden";
import type { LoadLens } from "../trace-viewer/run-picture";
import styles from "./score-card.module.css";

interface ScoreCardProps {
  readonly score: Score;
  readonly locale: Locale;
  /** Must be the same function in each render. */
  readonly loadLens: LoadLens | undefined;
}

/** A score beside its baselines, and the lab's picture of the row that the reader has chosen. */
export function ScoreCard({ score, locale, loadLens }: ScoreCardProps): ReactNode {
  const text = words[locale];
  const radioGroup = useId();
  const [chosen, choose] = useState(0);
  const { value: Picture, failure } = useLoaded(
    useCallback(async () => (await loadLens?.())?.ScorePicture, [loadLens]),
  );
  const rows = [
    { ...score.own, name: text.own },
    ...score.baselines.map((row) => ({ ...row, name: row.name[locale] })),
  ];
  const shown = rows[chosen];

  return (
    <div className={styles.card}>
      <p className={styles.summary}>
        {text.summary(formatScore(score.own.total), formatLead(leadOf(score)))}
        <small>{text.higherIsBetter}</small>
      </p>
      <Table label={text.table} className={styles.rows}>
        <thead>
          <tr>
            {[text.design, text.total, ...score.measures.map((name) => name[locale])].map(
              (name) => (
                <th key={name} scope="col">
                  {name}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, total, parts, picture }, index) => (
            <tr key={name} data-own={index === 0 || undefined}>
              <th scope="row">
                {picture === undefined ? (
                  name
                ) : (
                  <label>
                    <input
                      type="radio"
                      name={radioGroup}
                      checked={index === chosen}
                      onChange={() => choose(index)}
                    />
                    <VisuallyHidden>{text.pictureOf}: </VisuallyHidden>
                    {name}
                  </label>
                )}
              </th>
              {[total, ...parts].map((value, column) => (
                <td key={column}>{formatScore(value)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </Table>
      {failure && <PartFailure retry={failure.retry} />}
      {Picture && shown?.picture !== undefined && (
        <Boundary input={shown.picture}>
          <Picture data={shown.picture} name={shown.name} locale={locale} />
        </Boundary>
      )}
    </div>
  );
}
