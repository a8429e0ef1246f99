"use client";

import { Download, Upload } from "lucide";
import { Fragment, type ReactNode, useRef, useState } from "react";
import type { CourseHas } from "@/lib/i18n/course-has";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/work-file";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "@/lib/ui/progress/progress.module.css";
import type * as Transfer from "./transfer-work.client";

interface Props {
  readonly locale: Locale;
  readonly has: CourseHas;
  readonly hasAccount: boolean;
  readonly labs: Transfer.LabTitles;
  /** The reader's progress, which is shown above. It is mounted again after a file was loaded. */
  readonly children?: ReactNode;
}

/** Saves all of the reader's work as one file, and loads such a file. */
export function WorkFile({ locale, has, hasAccount, labs, children }: Props) {
  const text = messages[locale];
  const input = useRef<HTMLInputElement>(null);
  const [busy, setBusy] = useState<"save" | "load">();
  const [outcome, setOutcome] = useState<Transfer.TransferNotice>();
  const [loads, setLoads] = useState(0);

  async function transfer(file?: File): Promise<void> {
    setBusy(file ? "load" : "save");
    setOutcome(undefined);
    try {
      const { loadWork, saveWork } = await import("./transfer-work.client");
      setOutcome(await (file ? loadWork(file, labs, locale) : saveWork(labs, locale)));
    } catch (error) {
      setOutcome({
        tone: "fail",
        lines: [fill(text.problems.unknown, { where: String(error) })],
      });
    }
    if (file) setLoads((count) => count + 1);
    setBusy(undefined);
  }

  return (
    <>
      <Fragment key={loads}>{children}</Fragment>
      <section className={styles.offer} aria-labelledby="work-file">
        <p>
          <strong id="work-file">{text.title}</strong>
          {text.help(has, hasAccount)}
        </p>
        <div className={styles.actions}>
          <Button busy={busy === "save"} disabled={busy === "load"} onClick={() => void transfer()}>
            {busy !== "save" && <Icon of={Download} />} {text.save}
          </Button>
          <Button
            busy={busy === "load"}
            disabled={busy === "save"}
            onClick={() => input.current?.click()}
          >
            {busy !== "load" && <Icon of={Upload} />} {text.load}
          </Button>
          <input
            ref={input}
            type="file"
            accept=".json,.txt,application/json"
            hidden
            onChange={({ currentTarget }) => {
              const file = currentTarget.files?.[0];
              // Lets the reader choose the same file again.
              currentTarget.value = "";
              if (file) void transfer(file);
            }}
          />
        </div>
      </section>
      <div role="status">
        {outcome && (
          <Notice tone={outcome.tone} className={styles.note}>
            {outcome.lines.map((line) => (
              <p key={line}>{line}</p>
            ))}
          </Notice>
        )}
      </div>
    </>
  );
}
