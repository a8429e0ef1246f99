"use client";

import { type ReactNode, useEffect, useState } from "react";
import { sameFiles } from "@/lib/contract/report";
import type { DraftText } from "@/lib/contract/work";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/former-code";
import { knownProgress } from "@/lib/progress/client/reader";
import { Code } from "@/lib/ui/primitives/code";
import styles from "@/lib/ui/progress/progress.module.css";
import { FormerFiles } from "@/lib/ui/workspace/former-files";
import { isRemovedLab } from "./removed-labs";

type Draft = DraftText & { readonly lab: string };

interface Props {
  readonly locale: Locale;
  /** The ids of the course's labs. */
  readonly labs: readonly string[];
  /** The account's drafts of other labs. */
  readonly inAccount: readonly Draft[];
}

/** The reader's code for labs that no longer have a page. */
export function RemovedLabs({ locale, labs, inAccount }: Props): ReactNode {
  const words = messages[locale];
  const [stored, setStored] = useState<readonly Draft[]>([]);
  useEffect(() => {
    knownProgress()
      .then(async (progress) => progress && setStored(await (await progress.opened).all("drafts")))
      .catch(() => undefined);
  }, []);
  const inBrowser = stored.filter(
    ({ lab, files }) =>
      isRemovedLab(lab, labs) &&
      !inAccount.some((draft) => draft.lab === lab && sameFiles(draft.files, files)),
  );
  const drafts = [
    ...inAccount.map((draft) => ({ ...draft, place: words.inAccount })),
    ...inBrowser.map((draft) => ({ ...draft, place: words.inBrowser })),
  ];
  if (drafts.length === 0) return null;
  return (
    <section>
      <h2 className={styles.heading}>{words.title}</h2>
      <p className={styles.note}>{words.lead}</p>
      {drafts.map(({ lab, place, files }) => (
        <details key={lab + place} className={styles.note}>
          <summary>
            <Code>{lab}</Code> · {place}
          </summary>
          <FormerFiles files={files} locale={locale} />
        </details>
      ))}
    </section>
  );
}
