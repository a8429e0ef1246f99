"use client";
import { ArrowRight, Boxes, CircleCheckBig } from "lucide";
import type { ReactNode } from "react";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { useWorkspace } from "../context";
import { useExperiment } from "../experiment/use-experiment";
import { useWords } from "../words";
import header from "../workspace.module.css";
import styles from "./success.module.css";
import { usePassWords } from "./use-card-contents";

/** One button that stands in for the card while that is out of sight. The menu has the other offers. */
export function HeaderShortcut({ isMain }: { readonly isMain: boolean }): ReactNode {
  const t = useWords();
  const { showsCard, trackStep, stages, next, inCluster, demonstration, showDialog } =
    useWorkspace();
  const { begun } = useExperiment();
  const words = usePassWords();
  if (showsCard || begun || stages.unsubmitted.length > 0) return null;

  if (next && (isMain || (trackStep?.isDone && !stages.toSubmit))) {
    return (
      <LinkButton
        size="small"
        kind={isMain ? "primary" : "secondary"}
        href={next.href}
        title={next.label}
      >
        <span className={header.label}>{next.finished ? next.label : t.stage.nextStep}</span>{" "}
        <Icon of={ArrowRight} />
      </LinkButton>
    );
  }
  if (stages.pass) {
    return (
      <Button
        size="small"
        kind="quiet"
        className={styles.opener}
        onClick={() => showDialog("passed")}
      >
        <Icon of={CircleCheckBig} /> <span className={header.label}>{words.open}</span>
      </Button>
    );
  }
  if (!inCluster?.runsOwnCode || !demonstration.isReady) return null;
  return (
    <LinkButton size="small" href={inCluster.href} title={t.passed.cluster.help}>
      <Icon of={Boxes} /> <span className={header.label}>{t.passed.cluster.runOwn}</span>
    </LinkButton>
  );
}
