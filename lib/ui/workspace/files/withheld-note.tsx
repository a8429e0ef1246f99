"use client";
import { useLocale } from "next-intl";
import type { ReactNode } from "react";
import * as messages from "@/lib/i18n/messages/withheld";
import { useWorkspace } from "../context";
import styles from "./file-picker.module.css";

/** Says why some of the lab's files are hidden, if any are. */
export function WithheldNote(): ReactNode {
  const words = messages[useLocale() === "zh" ? "zh" : "en"];
  const { withheld } = useWorkspace();
  if (!withheld?.paths.length) return null;
  return (
    <p role="status" className={styles.empty}>
      {withheld.isKnown ? words.files : words.filesUnknown}
    </p>
  );
}
