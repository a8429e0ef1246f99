"use client";
import { type ReactNode, useState } from "react";
import { copyText } from "@/lib/browser/copy-text";
import type { SourceFiles } from "@/lib/contract/report";
import * as messages from "@/lib/i18n/messages/former-code";
import { Button } from "../primitives/button";
import { Code } from "../primitives/code";
import { Scrollable } from "../primitives/scrollable";
import { download } from "./download";
import styles from "./former-files.module.css";

/** A student's files that no editor opens any more, to read, copy and download. */
export function FormerFiles({
  files,
  locale,
}: {
  readonly files: SourceFiles;
  readonly locale: string;
}): ReactNode {
  const words = messages[locale === "zh" ? "zh" : "en"];
  const [copy, setCopy] = useState<{ path: string; isDone: boolean }>();
  return Object.entries(files).map(([path, text]) => (
    <div key={path} className={styles.file}>
      <div className={styles.head}>
        <Code>{path}</Code>
        <span role="status">
          {copy?.path === path && (copy.isDone ? words.copied : words.notCopied)}
        </span>
        <Button
          size="small"
          aria-label={`${words.copy} ${path}`}
          onClick={async () => setCopy({ path, isDone: await copyText(text) })}
        >
          {words.copy}
        </Button>
        <Button
          size="small"
          aria-label={`${words.download} ${path}`}
          onClick={() => download(path, text)}
        >
          {words.download}
        </Button>
      </div>
      <Scrollable label={path} className={styles.text}>
        <pre translate="no">{text}</pre>
      </Scrollable>
    </div>
  ));
}
