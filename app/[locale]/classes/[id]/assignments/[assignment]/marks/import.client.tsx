"use client";

import { useRouter } from "next/navigation";
import { type ReactNode, useId, useState } from "react";
import type { MarksPreview } from "@/lib/classes/actions/mark-import";
import type { Identity } from "@/lib/classes/spreadsheets/identity";
import { maxScoreColumns } from "@/lib/classes/spreadsheets/limits";
import type { Locale } from "@/lib/i18n/locales";
import * as forms from "@/lib/i18n/messages/class-forms";
import * as messages from "@/lib/i18n/messages/mark-import";
import { Button } from "@/lib/ui/primitives/button";
import { Dialog } from "@/lib/ui/primitives/dialog";
import field from "@/lib/ui/primitives/field.module.css";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import styles from "../../../../_parts/classes.module.css";
import { Input } from "../../../../_parts/fields.client";
import { FileScope } from "../../../../_parts/file-scope.client";
import { ReasonField } from "../../../../_parts/forms.client";
import { SpreadsheetInput, useUpload } from "../../../../_parts/upload.client";
import { ColumnChoices, IdentityChoices, isMapped } from "./import-columns";
import { PreviewRows } from "./import-rows";
import sheet from "./sheet.module.css";

interface Props {
  locale: Locale;
  classId: string;
  assignmentId: string;
  title: string;
  /** The word for an excused student's score. */
  excused: string;
}

/** The dialog that takes a column's scores from a file or from pasted cells. */
export function MarksImport({ locale, classId, assignmentId, title, excused }: Props): ReactNode {
  const t = messages[locale];
  const router = useRouter();
  const hydrated = useHydrated();
  const fileId = useId();
  const api = `/api/classes/${classId}`;
  const upload = useUpload<MarksPreview>(locale, `${api}/preview-marks`, { assignmentId });
  const { preview } = upload;
  const [isOpen, setOpen] = useState(false);
  const [pasted, setPasted] = useState("");
  const [reason, setReason] = useState("");
  const [done, setDone] = useState("");
  const rows = preview && isMapped(preview.mapping) ? preview.rows : [];
  const toWrite = rows.filter(({ entry }) => entry).length;
  const skipped = rows.filter(({ problem }) => problem).length;

  function startOver(): void {
    upload.close();
    setReason("");
    setDone("");
  }

  async function confirm({ digest }: MarksPreview): Promise<void> {
    const isSaved = await upload.confirm(`${api}/import-marks`, { digest, reason });
    router.refresh();
    if (!isSaved) return;
    setOpen(false);
    setPasted("");
    setDone(t.done(toWrite));
  }

  /** The chosen score columns stay, unless one of them now identifies the student. */
  function identifyBy(identity: Identity): void {
    if (!preview) return;
    const { mapping } = preview;
    const used = [...mapping.scores, mapping.comment];
    const clashes = Object.values(identity).some((at) => at !== null && used.includes(at));
    const keepsMapping = isMapped(mapping) && !clashes;
    void upload.check({ ...preview.upload, identity, mapping: keepsMapping ? mapping : undefined });
  }

  const actions = preview ? (
    <>
      <Button onClick={startOver}>{t.back}</Button>
      <Button
        kind="primary"
        busy={upload.busy}
        disabled={toWrite === 0}
        onClick={() => void confirm(preview)}
      >
        {t.submit(toWrite, skipped)}
      </Button>
    </>
  ) : (
    <Button
      kind="primary"
      busy={upload.busy}
      disabled={pasted.trim() === ""}
      onClick={() => void upload.open(new Blob([pasted]))}
    >
      {t.preview}
    </Button>
  );

  return (
    <>
      <span role="status">{done}</span>
      <Dialog
        wide
        title={`${t.title} · ${title}`}
        description={preview ? undefined : t.text}
        closeLabel={forms[locale].close}
        open={isOpen}
        onOpenChange={(open) => {
          if (open) startOver();
          setOpen(open);
        }}
        trigger={<Button disabled={!hydrated}>{t.title}</Button>}
        actions={actions}
      >
        {upload.error && (
          <div ref={reveal}>
            <Notice tone="fail" role="alert" className={styles.block}>
              {upload.error}
            </Notice>
          </div>
        )}
        {preview ? (
          <>
            <FileScope
              locale={locale}
              outline={preview}
              maxColumns={maxScoreColumns}
              upload={preview.upload}
              onChange={upload.check}
            />
            <div className={sheet.choices}>
              <IdentityChoices locale={locale} preview={preview} onChange={identifyBy} />
              <ColumnChoices
                locale={locale}
                preview={preview}
                onChange={(mapping) => void upload.check({ ...preview.upload, mapping })}
              />
            </div>
            {rows.length > 0 && <PreviewRows locale={locale} preview={preview} excused={excused} />}
            <ReasonField locale={locale} onChange={({ target }) => setReason(target.value)} />
          </>
        ) : (
          <div className={sheet.source}>
            <p className={field.field}>
              <label htmlFor={fileId} className={field.label}>
                {t.file}
              </label>
              <SpreadsheetInput id={fileId} onFile={upload.open} />
            </p>
            <Input
              name="cells"
              label={t.paste}
              render={<textarea rows={6} wrap="off" />}
              value={pasted}
              onChange={({ target }) => setPasted(target.value)}
            />
          </div>
        )}
      </Dialog>
    </>
  );
}

/** An error is above the rows, which can be many screens long. */
function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}
