"use client";
import { Boxes } from "lucide";
import { useTranslations } from "next-intl";
import type { ReactNode } from "react";
import { stageName } from "@/lib/contract/stages";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "./context";
import styles from "./workspace.module.css";

/** The header's link to the student's code in the cluster. Once it is earned, it stays. */
export function SeeItRun(): ReactNode {
  const t = useTranslations("workspace.passed.cluster");
  const { inCluster, demonstration } = useWorkspace();
  if (!inCluster?.runsOwnCode || !demonstration.isReady) return null;
  return (
    <LinkButton size="small" className={styles.reward} href={inCluster.href} title={t("help")}>
      <Icon of={Boxes} /> <span className={styles.label}>{t("runOwn")}</span>
    </LinkButton>
  );
}

/** After a stage, this links to the same demonstration, or names the stage that it still needs. */
export function SeeItRunNote(): ReactNode {
  const t = useTranslations("workspace.passed.cluster");
  const { lab, say, demonstration, inCluster } = useWorkspace();
  const { value: offer, failure } = demonstration;
  if (failure)
    return (
      <>
        {t("notChecked")}{" "}
        <Button size="small" onClick={failure.retry}>
          {t("retry")}
        </Button>
      </>
    );
  // The check follows most runs, and needs nothing from the student.
  if (!offer) return null;
  if ("file" in offer)
    return (
      inCluster && (
        <Link href={inCluster.href}>{inlineMarkup(t("ready", { file: offer.file }))}</Link>
      )
    );
  const stage = lab.groups.find(({ id }) => id === offer.neededStage);
  return stage && t("needs", { stage: stageName(say(stage.title)) });
}
