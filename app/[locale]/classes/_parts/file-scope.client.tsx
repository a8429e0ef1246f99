"use client";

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
  /** It gets no choice of columns, because other sheets and hidden columns need a new guess. */
  readonly onChange: (upload: Upload) => unknown;
}

/** Says which parts of the file were left out, and lets the instructor choose others. */
export function FileScope({ locale, outline, maxColumns, upload, onChange }: Props) {
  const { file, includeHidden = false } = upload;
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
      file,
      sheets: isRead ? [...sheets, index] : sheets.filter((each) => each !== index),
      includeHidden,
    });
  return (
    <>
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
            onChange={(checked) => onChange({ file, sheets, includeHidden: checked })}
          >
            {t.includeHidden}
          </Checkbox>
        </div>
      )}
    </>
  );
}
