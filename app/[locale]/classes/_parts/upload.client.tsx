"use client";

import { type ComponentProps, type ReactNode, useRef, useState } from "react";
import type { FileChoices } from "@/lib/classes/spreadsheets/file";
import { maxFileBytes } from "@/lib/classes/spreadsheets/limits";
import type { Locale } from "@/lib/i18n/locales";
import * as errors from "@/lib/i18n/messages/class-errors";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import styles from "./classes.module.css";
import { send } from "./forms.client";

/** A file in base64, with the choices that were made in its preview. */
export type Upload = FileChoices & { readonly file: string; readonly [choice: string]: unknown };

interface RequestState {
  readonly busy?: true;
  readonly error?: string;
}

interface UploadState<Preview> extends RequestState {
  readonly preview: (Preview & { readonly upload: Upload }) | undefined;
  /** Previews a new file. */
  readonly open: (file: Blob) => Promise<void>;
  /** Previews the file with other choices. */
  readonly check: (upload: Upload) => Promise<void>;
  /** Imports the file, and resolves to whether that succeeded. The preview stays until `close`. */
  readonly confirm: (url: string, fields: object) => Promise<boolean>;
  readonly close: () => void;
}

/**
 * The state of a spreadsheet between its upload and its import.
 * @param values sent with every request
 */
export function useUpload<Preview>(
  locale: Locale,
  previewUrl: string,
  values: object = {},
): UploadState<Preview> {
  const [preview, setPreview] = useState<Preview & { upload: Upload }>();
  const [state, setState] = useState<RequestState>({});
  /** Only the response to the latest choice is shown. */
  const latest = useRef<Upload>(undefined);

  async function check(upload: Upload, refusal?: string): Promise<void> {
    latest.current = upload;
    setState({ busy: true });
    const { value, error } = await send<Preview>(locale, previewUrl, { ...upload, ...values });
    if (latest.current !== upload) return;
    setState({ error: error ?? refusal });
    if (value) setPreview({ ...value, upload });
  }

  async function open(file: Blob): Promise<void> {
    if (file.size > maxFileBytes) return setState({ error: errors[locale]["roster-too-large"] });
    const bytes = new Uint8Array(await file.arrayBuffer());
    const base64 = btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
    await check({ file: base64, locale });
  }

  function close(): void {
    latest.current = undefined;
    setPreview(undefined);
    setState({});
  }

  async function confirm(url: string, fields: object): Promise<boolean> {
    if (!preview || state.busy) return false;
    setState({ busy: true });
    const { error } = await send(locale, url, { ...preview.upload, ...values, ...fields });
    // After a refusal, the preview may be out of date.
    if (error) await check(preview.upload, error);
    return !error;
  }

  return { ...state, preview, open, check, confirm, close };
}

export function SpreadsheetInput({
  onFile,
  ...input
}: ComponentProps<"input"> & { onFile: (file: Blob) => Promise<void> }): ReactNode {
  const hydrated = useHydrated();
  function choose(element: HTMLInputElement): void {
    const file = element.files?.[0];
    if (file) void onFile(file);
    // The same file can be chosen again once it is corrected.
    element.value = "";
  }
  return (
    <input
      {...input}
      type="file"
      accept=".xlsx,.xls,.csv,.tsv,.txt"
      className={styles.upload}
      disabled={!hydrated}
      onChange={(event) => choose(event.currentTarget)}
    />
  );
}
