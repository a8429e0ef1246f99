"use client";
import { CloudUpload } from "lucide";
import { useLocale } from "next-intl";
import type { ReactNode } from "react";
import * as goalWords from "@/lib/i18n/messages/goals";
import { numberStages } from "@/lib/ui/progress/verdict-text";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Notice } from "@/lib/ui/primitives/notice";
import { useWorkspace } from "../context";
import styles from "./results.module.css";

interface Props {
  /** The buttons for what the student may do instead. */
  readonly children?: ReactNode;
}

/** Offers to submit assigned stages that pass here and have not earned their points. It is the main action while it is shown. */
export function SubmitNotice({ children }: Props): ReactNode {
  const { lab, stages, submit } = useWorkspace();
  const words = goalWords[useLocale() === "zh" ? "zh" : "en"];
  if (!stages.toSubmit) return null;
  const numbers = numberStages(lab.groups, stages.toSubmit.stages);
  const isWhole = numbers.length === lab.groups.length;
  return (
    <Notice tone="info" title={isWhole ? words.labNotSubmitted : words.notSubmitted(numbers)}>
      <p className={styles.next}>{words.needsSubmission}</p>
      <div className={styles.ways}>
        <Button size="small" kind="primary" onClick={submit}>
          <Icon of={CloudUpload} /> {isWhole ? words.submitLab : words.submit(numbers)}
        </Button>
        {children}
      </div>
    </Notice>
  );
}
