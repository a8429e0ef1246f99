"use client";

import { useRouter } from "next/navigation";
import { useRef, useState } from "react";
import type { RosterPreview } from "@/lib/classes/roster/import";
import { maxFileBytes } from "@/lib/classes/roster/limits";
import type { Locale } from "@/lib/i18n/locales";
import * as errors from "@/lib/i18n/messages/class-errors";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as messages from "@/lib/i18n/messages/roster";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import { Notice } from "@/lib/ui/primitives/notice";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import styles from "../../_parts/classes.module.css";
import { DataTable } from "../../_parts/data-table";
import { Choice } from "../../_parts/fields.client";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import { ReasonField, send } from "../../_parts/forms.client";
import { RosterScope, type ScopeChoices } from "./roster-scope.client";

const marks = { add: "passed", update: "open", none: "planned", skip: "warning" } as const;
const fields = ["name", "studentNumber", "email", "section"] as const;

interface Upload extends Partial<ScopeChoices> {
  readonly file: string;
  readonly columns?: readonly string[];
}

export function RosterImport({ locale, classId }: { locale: Locale; classId: string }) {
  const t = messages[locale];
  const router = useRouter();
  const hydrated = useHydrated();
  const [preview, setPreview] = useState<RosterPreview & { upload: Upload }>();
  /** Only the response to the latest choice is shown. */
  const latest = useRef<Upload>(undefined);
  const [state, setState] = useState<{ busy?: true; done?: true; error?: string }>({});
  const [reason, setReason] = useState("");
  const count = (change: string) =>
    preview?.rows.filter((row) => row.change === change).length ?? 0;
  const toWrite = count("add") + count("update");

  async function choose(input: HTMLInputElement) {
    const file = input.files?.[0];
    if (!file) return;
    if (file.size > maxFileBytes) return setState({ error: errors[locale]["roster-too-large"] });
    const bytes = new Uint8Array(await file.arrayBuffer());
    // So that the same file can be chosen again once it is corrected.
    input.value = "";
    await check({ file: btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join("")) });
  }

  async function check(upload: Upload) {
    latest.current = upload;
    setState({ busy: true });
    const { value, error } = await send<RosterPreview>(
      locale,
      `/api/classes/${classId}/preview-roster`,
      upload,
    );
    if (latest.current !== upload) return;
    setState({ error });
    if (value) setPreview({ ...value, upload });
  }

  async function confirm(upload: Upload) {
    setState({ busy: true });
    const { error } = await send(locale, `/api/classes/${classId}/import-roster`, {
      ...upload,
      reason,
    });
    if (error) return setState({ error });
    setState({ done: true });
    setPreview(undefined);
    setReason("");
    router.refresh();
  }

  function close() {
    latest.current = undefined;
    setPreview(undefined);
    setReason("");
    setState({});
  }

  const problem = state.error && (
    <Notice tone="fail" role="alert" className={styles.block}>
      {state.error}
    </Notice>
  );
  return (
    <section className={styles.card}>
      <h2>{t.title}</h2>
      <p className={styles.note}>{t.text}</p>
      <input
        type="file"
        accept=".xlsx,.xls,.csv,.tsv,.txt"
        aria-label={t.file}
        className={styles.upload}
        disabled={!hydrated}
        onChange={(event) => void choose(event.currentTarget)}
      />
      {state.done && (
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
          onOpenChange={close}
          actions={
            <Button
              kind="primary"
              busy={state.busy}
              disabled={toWrite === 0}
              onClick={() => void confirm(preview.upload)}
            >
              {t.submit(toWrite)}
            </Button>
          }
        >
          {problem}
          <RosterScope
            locale={locale}
            roster={preview}
            includeHidden={preview.upload.includeHidden ?? false}
            // Other sheets and hidden columns need a new guess of what the columns mean.
            onChange={(choices) => void check({ file: preview.upload.file, ...choices })}
          />
          <div className={styles.columns}>
            {preview.columns.map(({ label, kind }, index) => (
              <Choice
                key={index}
                label={label || t.column(index + 1)}
                value={kind}
                options={Object.entries(t.kinds).map(([value, name]) => ({ value, label: name }))}
                onChange={({ target: { value } }) =>
                  void check({ ...preview.upload, columns: withChoice(preview, index, value) })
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
              {row.movesFrom && <small>{t.moves(row.movesFrom)}</small>}
            </td>
          </tr>
        ))}
    </DataTable>
  );
}
