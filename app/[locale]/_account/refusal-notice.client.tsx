"use client";

import { type ReactNode, useState } from "react";
import { itemLimits, itemPrefix } from "@/lib/contract/work-items";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/work-items";
import type { Refusal, Refusals } from "@/lib/progress/client/items/refusals";
import { Button } from "@/lib/ui/primitives/button";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./refusal-notice.module.css";

interface Props {
  readonly locale: Locale;
  readonly refusals: Refusals;
}

const mostNames = 3;

/** A file's name, or the id of an exercise or a mission. */
const nameOf = (key: string): string =>
  key.slice(key.indexOf("/") + 1, key.startsWith(itemPrefix.attempt) ? key.indexOf("\n") : 80);

export function RefusalNotice({ locale, refusals }: Props): ReactNode {
  const text = messages[locale].refused;
  const [closedFor, close] = useState<string>();
  const reasons = [...new Set(refusals.map(([, reason]) => reason))].sort();
  if (closedFor === String(reasons)) return null;

  function explain(reason: Refusal): string {
    const keys = refusals.filter((refusal) => refusal[1] === reason).map(([key]) => key);
    const names = [...new Set(keys.map(nameOf))];
    const listed = names.length > mostNames ? [...names.slice(0, mostNames), text.others] : names;
    const limit = reason === "account-full" ? itemLimits.accountBytes : itemLimits.itemBytes;
    return text[reason](new Intl.ListFormat(locale).format(listed), limit / 1e6);
  }

  return (
    <Notice tone="warn" role="alert" title={text.title} className={styles.notice}>
      {reasons.map((reason) => (
        <p key={reason}>{explain(reason)}</p>
      ))}
      <p>{text.kept}</p>
      <Button size="small" onClick={() => close(String(reasons))}>
        {text.close}
      </Button>
    </Notice>
  );
}
