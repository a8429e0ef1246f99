"use client";

import { type ReactNode, useId } from "react";
import type { FileOutline } from "@/lib/classes/spreadsheets/file";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/roster";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./classes.module.css";
import { Checkbox } from "./fields.client";
import type { Upload } from "./upload.client";

interface Props {
  readonly locale: Locale;
  readonly outline: FileOutline;
  readonly maxColumns: number;
  readonly upload: Upload;
  /** It gets no choice of columns, because other sheets, hidden columns and another encoding need a new guess. */
  readonly onChange: (upload: Upload) => unknown;
}

/** Says how the file was read and which parts were left out, and lets the instructor choose others. */
export function FileScope({ locale, outline, maxColumns, upload, onChange }: Props) {
  const { file, encoding, includeHidden = false } = upload;
  const source = { file, locale, encoding };
  const t = messages[locale];
  const { hiddenRows, hiddenColumns, extraColumns } = outline;
  const sheets = outline.sheets.flatMap(({ isRead }, index) => (isRead ? [index] : []));
  const unread = outline.sheets.filter(({ isRead }) => !isRead).map(({ name }) => name);
  const hasHidden = hiddenRows + hiddenColumns > 0;
  const leftOut = [
    unread.length > 0 && t.sheetsLeftOut(unread),
    hasHidden && !includeHidden && t.hidden(hiddenRows, hiddenColumns),
    extraColumns > 0 && t.extraColumns(maxColumns),
  ].filter(Boolean);
  const select = (index: number, isRead: boolean) =>
    onChange({
      ...source,
      sheets: isRead ? [...sheets, index] : sheets.filter((each) => each !== index),
      includeHidden,
    });
  return (
    <>
      {outline.readings.length > 0 && (
        <Readings
          locale={locale}
          outline={outline}
          onChange={(chosen) => onChange({ ...source, encoding: chosen, includeHidden })}
        />
      )}
      {(outline.sheets.length > 1 || unread.length > 0) && (
        <fieldset className={styles.sheets}>
          <legend>{t.sheets}</legend>
          {outline.sheets.map(({ name, isHidden, isRead }, index) => (
            <Checkbox key={index} checked={isRead} onChange={(checked) => select(index, checked)}>
              {isHidden ? t.hiddenSheet(name) : name}
            </Checkbox>
          ))}
        </fieldset>
      )}
      {leftOut.length > 0 && (
        <Notice tone="info" className={styles.block}>
          {leftOut.map((text, index) => (
            <div key={index}>{text}</div>
          ))}
        </Notice>
      )}
      {hasHidden && (
        <div className={styles.block}>
          <Checkbox
            checked={includeHidden}
            onChange={(checked) => onChange({ ...source, sheets, includeHidden: checked })}
          >
            {t.includeHidden}
          </Checkbox>
        </div>
      )}
    </>
  );
}

interface ReadingsProps extends Pick<Props, "locale" | "outline"> {
  readonly onChange: (encoding: string) => unknown;
}

/** Shows a name in each encoding. The choice is folded for valid UTF-8, which is rarely anything else. */
function Readings({ locale, outline, onChange }: ReadingsProps): ReactNode {
  const t = messages[locale].readings;
  const name = useId();
  const choice = (
    <>
      <fieldset className={styles.sheets}>
        <legend>{t.question}</legend>
        {outline.readings.map(({ encoding, sample }) => (
          <label key={encoding} className={styles.check}>
            <input
              type="radio"
              name={name}
              checked={encoding === outline.encoding}
              onChange={() => onChange(encoding)}
            />
            <bdi>{sample}</bdi> <small>{encoding}</small>
          </label>
        ))}
      </fieldset>
      <p className={styles.note}>{t.none}</p>
    </>
  );
  if (outline.readings[0]?.encoding !== "UTF-8")
    return <div className={styles.block}>{choice}</div>;

  return (
    <details className={styles.block}>
      <summary>{t.garbled}</summary>
      {choice}
    </details>
  );
}
