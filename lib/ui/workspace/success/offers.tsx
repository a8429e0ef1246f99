"use client";
import { Boxes, Bug, Columns2, FlaskConical, type IconNode, Trophy } from "lucide";
import type { ReactNode } from "react";
import { stageName } from "@/lib/contract/stages";
import { fill } from "@/lib/i18n/fill";
import * as breakIt from "@/lib/i18n/messages/break-it";
import * as scoreWords from "@/lib/i18n/messages/score";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { isAsked } from "../asked-stages";
import { useWorkspace } from "../context";
import { useCanExperiment } from "../experiment/invitation";
import { useLocale, useWords } from "../words";
import styles from "./success.module.css";

/** Other actions for a passed lab. They are a plain list, so that the next step stands out. */
export function LabOffers(): ReactNode {
  const t = useWords();
  const locale = useLocale();
  const { lab, say, next, inCluster, showDialog, goToStage } = useWorkspace();
  const canExperiment = useCanExperiment();
  const { openProblem, breakItHref } = lab;

  function openStage(id: string): void {
    showDialog(undefined);
    goToStage(id);
  }

  return (
    <ul className={styles.offers}>
      {inCluster && (
        <Offer icon={Boxes} text={inlineMarkup(inCluster.role)}>
          <Link href={inCluster.href} title={t.passed.cluster.help}>
            {inCluster.runsOwnCode ? t.passed.cluster.runOwn : t.passed.cluster.runIdea}
          </Link>
        </Offer>
      )}
      {canExperiment && (
        <Offer icon={FlaskConical} text={t.experiment.invitation}>
          <button type="button" onClick={() => showDialog("experiment")}>
            {t.experiment.name}
          </button>
        </Offer>
      )}
      <Offer icon={Columns2} text={t.passed.compare.lead}>
        <button type="button" onClick={() => showDialog("solution")}>
          {t.passed.compare.open}
        </button>
      </Offer>
      {openProblem && (
        <Offer icon={Trophy} text={scoreWords[locale].invitation}>
          <button type="button" onClick={() => openStage(openProblem.id)}>
            {say(openProblem.title)}
          </button>
        </Offer>
      )}
      {breakItHref && breakItHref !== next?.href && (
        <Offer icon={Bug} text={breakIt[locale].invitation}>
          <Link href={breakItHref}>{breakIt[locale].name}</Link>
        </Offer>
      )}
    </ul>
  );
}

interface OfferProps {
  readonly icon: IconNode;
  readonly text: ReactNode;
  /** The link or button. */
  readonly children: ReactNode;
}

function Offer({ icon, text, children }: OfferProps): ReactNode {
  return (
    <li>
      <Icon of={icon} size={16} />
      {children}
      <p className={styles.quiet}>{text}</p>
    </li>
  );
}

/** After a stage, this links to the student's code in the cluster, or names the stage that it still needs. */
export function DemonstrationNote(): ReactNode {
  const { services, stages } = useWorkspace();
  if (!services.findOffer || stages.status.pass) return null;
  return (
    <p className={styles.demonstration} aria-live="polite">
      <Icon of={Boxes} size={16} />
      <span>
        <DemonstrationText />
      </span>
    </p>
  );
}

function DemonstrationText(): ReactNode {
  const t = useWords().passed.cluster;
  const { lab, say, demonstration, inCluster } = useWorkspace();
  const { value: offer, failure } = demonstration;
  if (failure) {
    return (
      <>
        {t.notChecked}{" "}
        <Button size="small" onClick={failure.retry}>
          {t.retry}
        </Button>
      </>
    );
  }
  // The check follows most runs, and needs nothing from the student.
  if (!offer) return null;
  if ("file" in offer) {
    return (
      inCluster && (
        <Link href={inCluster.href}>{inlineMarkup(fill(t.ready, { file: offer.file }))}</Link>
      )
    );
  }
  if (offer.rejection || !isAsked(lab, offer.neededStage)) return null;
  const stage = lab.groups.find(({ id }) => id === offer.neededStage);
  return stage && fill(t.needs, { stage: stageName(say(stage.title)) });
}
