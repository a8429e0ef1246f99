"use client";
import { type ReactNode, useState } from "react";
import { backupNames, type WorkItems } from "@/lib/contract/work-items";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/work-items";
import { Button } from "../primitives/button";
import styles from "./save-notice.module.css";
import { useItems } from "./use-items";

interface Props {
  readonly items: WorkItems;
  readonly locale: Locale;
}

/** Says when the code in an item is not stored, and offers its second version if it has one. */
export function CodeNotices({
  items,
  locale,
  itemKey: key,
}: Props & { readonly itemKey: string }): ReactNode {
  const { unsaved, otherVersion } = messages[locale];
  const { texts, problems } = useItems(items);
  const problem = problems[key];
  const [backupKey] = backupNames(key, texts);
  return (
    <>
      {problem && (
        <div role="alert" className={styles.notice}>
          {unsaved[problem]}
        </div>
      )}
      {backupKey !== undefined && (
        <div role="status" className={styles.notice} data-tone="info">
          <span>{otherVersion.text}</span>
          <Button
            size="small"
            onClick={() =>
              items.set({ [key]: texts[backupKey] ?? null, [backupKey]: texts[key] ?? null })
            }
          >
            {otherVersion.swap}
          </Button>
          <Button size="small" onClick={() => items.set({ [backupKey]: null })}>
            {otherVersion.discard}
          </Button>
        </div>
      )}
    </>
  );
}

/** Offers the work from before 1.1 whose owner is unknown, if any of its keys has this prefix. */
export function UnclaimedNotice({
  items,
  locale,
  prefix,
}: Props & { readonly prefix: string }): ReactNode {
  const words = messages[locale].unclaimed;
  const { unclaimed } = useItems(items);
  const [isDeclined, setDeclined] = useState(false);
  if (isDeclined || !unclaimed.some((key) => key.startsWith(prefix))) return null;
  return (
    <div role="status" className={styles.notice} data-tone="info">
      <span>{words.text}</span>
      <Button size="small" onClick={() => items.claim()}>
        {words.claim}
      </Button>
      <Button size="small" onClick={() => setDeclined(true)}>
        {words.decline}
      </Button>
    </div>
  );
}
