import type { ReactNode } from "react";
import { pointsOfRubric } from "@/lib/classes/basics/rubric";
import type { Mapping } from "@/lib/classes/spreadsheets/score-columns";
import type { MarksPreview } from "@/lib/classes/actions/mark-import";
import type { Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import * as messages from "@/lib/i18n/messages/mark-import";
import * as roster from "@/lib/i18n/messages/roster";
import { Notice } from "@/lib/ui/primitives/notice";
import classes from "../../../../_parts/classes.module.css";
import { Checkbox, Choice } from "../../../../_parts/fields.client";
import styles from "./sheet.module.css";

interface Props {
  locale: Locale;
  preview: MarksPreview;
  onChange: (mapping: Mapping) => void;
}

/** Whether each score has a column of its own. */
export const isMapped = ({ scores }: Mapping): boolean =>
  !scores.includes(null) && new Set(scores).size === scores.length;

const parseIndex = (value: string): number | null => (value === "" ? null : Number(value));

/** Shows which of the file's columns are imported, and lets the marker choose others. */
export function ColumnChoices({ locale, preview, onChange }: Props): ReactNode {
  const t = messages[locale];
  const { sheet } = marking[locale];
  const { rubric, columns, mapping } = preview;
  const { scores, comment } = mapping;
  const hasOnlyTotals = scores.length < rubric.length;
  const targets = hasOnlyTotals ? [{ name: sheet.total, points: pointsOfRubric(rubric) }] : rubric;
  const isDistinct = (heading: string) =>
    heading !== "" && columns.filter((each) => each.heading === heading).length === 1;
  const options = columns.map(({ index, heading, sample }) => ({
    value: String(index),
    label: isDistinct(heading)
      ? heading
      : `${heading || roster[locale].column(index + 1)} (${sample})`,
  }));
  const warnings = targets.flatMap(({ points }, at) => {
    const { heading = "", maximum = points } =
      columns.find(({ index }) => index === scores[at]) ?? {};
    return maximum === points ? [] : t.otherMaximum(heading, maximum, points);
  });
  return (
    <>
      {rubric.length > 1 && (
        <Checkbox
          checked={hasOnlyTotals}
          onChange={(checked) =>
            onChange({ comment, scores: checked ? [null] : rubric.map(() => null) })
          }
        >
          {t.onlyTotals}
        </Checkbox>
      )}
      <div className={styles.mapping}>
        {targets.map(({ name, points }, at) => (
          <Choice
            key={name}
            label={t.scoreColumn(name, points)}
            value={scores[at] ?? ""}
            options={[{ value: "", label: t.choose }, ...options]}
            onChange={({ target }) =>
              onChange({ comment, scores: scores.with(at, parseIndex(target.value)) })
            }
          />
        ))}
        <Choice
          label={sheet.comment}
          value={comment ?? ""}
          options={[{ value: "", label: t.noComment }, ...options]}
          onChange={({ target }) => onChange({ scores, comment: parseIndex(target.value) })}
        />
      </div>
      {(isMapped(mapping) ? warnings : [t.chooseFirst]).map((warning, index) => (
        <Notice key={index} tone="warn" role="status" className={classes.block}>
          {warning}
        </Notice>
      ))}
    </>
  );
}
