import type { ReactNode } from "react";
import { pointsOfRubric } from "@/lib/classes/basics/rubric";
import type { Mapping } from "@/lib/classes/spreadsheets/score-columns";
import {
  type Identity,
  type IdentityKind,
  identityKinds,
  isIdentified,
} from "@/lib/classes/spreadsheets/identity";
import type { FileColumn } from "@/lib/classes/spreadsheets/scores";
import type { MarksPreview } from "@/lib/classes/actions/mark-import";
import type { Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import * as messages from "@/lib/i18n/messages/mark-import";
import * as roster from "@/lib/i18n/messages/roster";
import { Notice } from "@/lib/ui/primitives/notice";
import classes from "../../../../_parts/classes.module.css";
import { Checkbox, Choice } from "../../../../_parts/fields.client";
import type { Option } from "../../../../_parts/options";
import styles from "./sheet.module.css";

interface Props<Value> {
  locale: Locale;
  preview: MarksPreview;
  onChange: (value: Value) => void;
}

/** Whether each score has a column of its own. */
export const isMapped = ({ scores }: Mapping): boolean =>
  !scores.includes(null) && new Set(scores).size === scores.length;

const parseIndex = (value: string): number | null => (value === "" ? null : Number(value));

/** A column without a heading of its own is shown with its first values. */
function listOptions(locale: Locale, columns: readonly FileColumn[]): Option[] {
  const isDistinct = (heading: string) =>
    heading !== "" && columns.filter((each) => each.heading === heading).length === 1;
  return columns.map(({ index, heading, sample }) => ({
    value: String(index),
    label: isDistinct(heading)
      ? heading
      : `${heading || roster[locale].column(index + 1)} (${sample})`,
  }));
}

/** Shows which of the file's columns identify a student, and lets the marker choose others. */
export function IdentityChoices({ locale, preview, onChange }: Props<Identity>): ReactNode {
  const t = messages[locale];
  const { identity, identityColumns, columns } = preview;
  const inFileOrder = [...identityColumns, ...columns].sort((a, b) => a.index - b.index);
  const options = [{ value: "", label: t.unused }, ...listOptions(locale, inFileOrder)];
  const isNeedless = (kind: IdentityKind) =>
    (kind === "givenName" || kind === "familyName") &&
    identity[kind] === null &&
    identity.name !== null;

  /** A column has one meaning, so it loses the one that it had. */
  function choose(chosenKind: IdentityKind, index: number | null): void {
    const next = { ...identity };
    for (const kind of identityKinds) if (next[kind] === index) next[kind] = null;
    onChange({ ...next, [chosenKind]: index });
  }

  return (
    <>
      <fieldset className={styles.columns}>
        <legend>{t.identity}</legend>
        {identityKinds
          .filter((kind) => !isNeedless(kind))
          .map((kind) => (
            <Choice
              key={kind}
              label={roster[locale].kinds[kind]}
              value={identity[kind] ?? ""}
              options={options}
              onChange={({ target }) => choose(kind, parseIndex(target.value))}
            />
          ))}
      </fieldset>
      {!isIdentified(identity) && (
        <Notice tone="warn" role="status" className={classes.block}>
          {t.chooseIdentity}
        </Notice>
      )}
    </>
  );
}

/** Shows which of the file's columns are imported, and lets the marker choose others. */
export function ColumnChoices({ locale, preview, onChange }: Props<Mapping>): ReactNode {
  const t = messages[locale];
  const { sheet } = marking[locale];
  const { rubric, columns, mapping } = preview;
  const { scores, comment } = mapping;
  const hasOnlyTotals = scores.length < rubric.length;
  const targets = hasOnlyTotals ? [{ name: sheet.total, points: pointsOfRubric(rubric) }] : rubric;
  const options = listOptions(locale, columns);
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
      <fieldset className={styles.columns}>
        <legend>{t.mapping}</legend>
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
      </fieldset>
      {(isMapped(mapping) ? warnings : [t.chooseFirst]).map((warning, index) => (
        <Notice key={index} tone="warn" role="status" className={classes.block}>
          {warning}
        </Notice>
      ))}
    </>
  );
}
