"use client";

import { useRouter } from "next/navigation";
import { useState } from "react";
import type { RosterPreview } from "@/lib/classes/actions/roster-import";
import { maxColumns } from "@/lib/classes/spreadsheets/limits";
import type { Locale } from "@/lib/i18n/locales";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as messages from "@/lib/i18n/messages/roster";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { FileScope } from "../../_parts/file-scope.client";
import { ReasonField } from "../../_parts/forms.client";
import { SpreadsheetInput, useUpload } from "../../_parts/upload.client";

const marks = { add: "passed", update: "open", none: "planned", skip: "warning" } as const;
const fields = ["name", "studentNumber", "email", "section"] as const;

export function RosterImport({ locale, classId }: { locale: Locale; classId: string }) {
  const t = messages[locale];
  const router = useRouter();
  const upload = useUpload<RosterPreview>(locale, `/api/classes/${classId}/preview-roster`);
  const { preview } = upload;
  const [isDone, setDone] = useState(false);
  const [reason, setReason] = useState("");
  const count = (change: string) =>
    preview?.rows.filter((row) => row.change === change).length ?? 0;
  const toWrite = count("add") + count("update");

  function open(file: Blob): Promise<void> {
    setDone(false);
    setReason("");
    return upload.open(file);
  }

  async function confirm(): Promise<void> {
    const isSaved = await upload.confirm(`/api/classes/${classId}/import-roster`, { reason });
    if (isSaved) upload.close();
    setDone(isSaved);
    router.refresh();
  }

  const problem = upload.error && (
    <Notice tone="fail" role="alert" className={styles.block}>
      {upload.error}
    </Notice>
  );

  return (
    <section className={styles.card}>
      <h2>{t.title}</h2>
      <p className={styles.note}>{t.text}</p>
      <SpreadsheetInput aria-label={t.file} onFile={open} />
      {isDone && (
        <Notice tone="ok" role="status" className={styles.block}>
          {t.done}
        </Notice>
      )}
      {!preview && problem}
      {preview && (
        <Dialog
          open
          wide
          title={t.check}
          description={t.encoding(preview.encoding)}
          closeLabel={forms[locale].close}
          onOpenChange={upload.close}
          actions={
            <Button
              kind="primary"
              busy={upload.busy}
              disabled={toWrite === 0}
              onClick={() => void confirm()}
            >
              {t.submit(toWrite)}
            </Button>
          }
        >
          {problem}
          <FileScope
            locale={locale}
            outline={preview}
            maxColumns={maxColumns}
            upload={preview.upload}
            onChange={upload.check}
          />
          <div className={styles.columns}>
            {preview.columns.map(({ label, kind }, index) => (
              <Choice
                key={index}
                label={label || t.column(index + 1)}
                value={kind}
                options={Object.entries(t.kinds).map(([value, name]) => ({ value, label: name }))}
                onChange={({ target: { value } }) =>
                  void upload.check({
                    ...preview.upload,
                    columns: withChoice(preview, index, value),
                  })
                }
              />
            ))}
          </div>
          {preview.columns.map(
            ({ label, lookalikes }, index) =>
              lookalikes > 0 && (
                <Notice key={index} tone="info" className={styles.block}>
                  {t.lookalikes(label || t.column(index + 1), lookalikes)}
                </Notice>
              ),
          )}
          <p role="status" className={styles.block}>
            {Object.entries(t.changes)
              .map(([change, name]) => `${name} ${count(change)}`)
              .join(" · ")}
          </p>
          <Rows locale={locale} rows={preview.rows} />
          {preview.rows.some(({ movesFrom }) => movesFrom) && (
            <ReasonField locale={locale} onChange={({ target }) => setReason(target.value)} />
          )}
        </Dialog>
      )}
    </section>
  );
}

/** A meaning moves to the chosen column, unless the file has lists side by side. */
function withChoice({ columns, lists }: RosterPreview, index: number, value: string): string[] {
  return columns.map(({ kind }, at) =>
    at === index ? value : kind === value && lists === 1 ? "ignore" : kind,
  );
}

/** Skipped rows come first, where they cannot be missed. */
function Rows({ locale, rows }: { locale: Locale; rows: RosterPreview["rows"] }) {
  const t = messages[locale];
  return (
    <DataTable label={t.check} head={[t.line, ...fields.map((field) => t.kinds[field]), t.result]}>
      {rows
        .toSorted((a, b) => Number(!a.problem) - Number(!b.problem))
        .map((row, index) => (
          <tr key={index}>
            <th scope="row">
              {row.sheet} {row.line}
            </th>
            {fields.map((field) => (
              <td key={field}>{row[field]}</td>
            ))}
            <td>
              <StatusMark status={marks[row.change]}>{t.changes[row.change]}</StatusMark>
              {row.problem && <small>{t.problems[row.problem]}</small>}
              {Boolean(row.earlierNamesakes) && <small>{t.namesake}</small>}
              {row.movesFrom && <small>{t.moves(row.movesFrom)}</small>}
            </td>
          </tr>
        ))}
    </DataTable>
  );
}
