"use client";
import type { ReactNode } from "react";
import * as messages from "@/lib/i18n/messages/withheld";
import { useWorkspace } from "../context";
import { useLocale } from "../words";
import styles from "./file-picker.module.css";

/** Says why some of the lab's files are hidden, if any are. */
export function WithheldNote(): ReactNode {
  const words = messages[useLocale()];
  const { withheld } = useWorkspace();
  if (!withheld?.paths.length) return null;
  return (
    <p role="status" className={styles.empty}>
      {withheld.isKnown ? words.files : words.filesUnknown}
    </p>
  );
}
