"use client";

import type { ReactNode } from "react";
import { DownloadButton } from "@/cluster/ui/finale/download-button";
import { computeLabStatus } from "@/lib/contract/stage-status";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/track-summary";
import * as trackMessages from "@/lib/i18n/messages/tracks";
import { useReader } from "@/lib/progress/client/use-reader";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { linkToLab } from "../../../labs/cluster/finale/finale-lab";
import type { FinaleSetup, LabOutline } from "../../../labs/cluster/finale/finale-setup";
import styles from "./summary.module.css";

export function CodeDownload({ setup }: { readonly setup: FinaleSetup }): ReactNode {
  const { evidence } = useReader();
  if (setup.labs.every((lab) => computeLabStatus(lab, evidence).done.length === 0)) return null;

  async function zip(): Promise<Blob> {
    const { zipProject } = await import("../../../labs/cluster/finale/project.client");
    return zipProject(setup.project, setup.locale);
  }

  return (
    <div className={styles.download}>
      <DownloadButton locale={setup.locale} zip={zip} />
    </div>
  );
}

interface LabsProps {
  readonly locale: Locale;
  readonly labs: readonly LabOutline[];
}

export function OtherLabs({ locale, labs }: LabsProps): ReactNode {
  const reader = useReader();
  const text = messages[locale].otherLabs;
  if (labs.length === 0) return null;
  return (
    <section className={styles.otherLabs} aria-labelledby="other-labs">
      <h3 id="other-labs">{text.title}</h3>
      <p>{text.lead}</p>
      <ul>
        {labs.map((lab) => {
          const { title, href, next } = linkToLab(lab, reader, locale);
          return (
            <li key={lab.id}>
              <Link href={href}>{title}</Link>{" "}
              {next ? (
                <small>{text.minutes(lab.minutes)}</small>
              ) : (
                <StatusMark status="passed">{trackMessages[locale].done}</StatusMark>
              )}
            </li>
          );
        })}
      </ul>
    </section>
  );
}
