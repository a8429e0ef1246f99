import { Fragment } from "react";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import styles from "../home.module.css";
import { Commands } from "./commands";
import { TryIt } from "./try-it";

const steps = [
  ["create", "kubectl create deploy web --image=web --replicas=3\nkubectl get pods"],
  ["delete", "kubectl delete pods --all\nkubectl get pods"],
  [
    "events",
    "kubectl get events -o custom-columns=WHY:.reason,WHAT:.message | grep SuccessfulCreate",
  ],
] as const;

/** The home page's try-it. It needs no mission of its own, so it works in every course. */
export function HomeCluster({ locale, missions }: { locale: Locale; missions: number }) {
  const text = messages[locale].home;
  return (
    <section className={styles.section} aria-labelledby="cluster">
      <h2 id="cluster">{text.title}</h2>
      <p className={styles.sectionLead}>{text.lead}</p>
      <TryIt locale={locale} title={text.tryIt} minutes={1} wide>
        {steps.map(([step, source]) => (
          <Fragment key={step}>
            <p>{text.steps[step]}</p>
            <Commands locale={locale} source={source} />
          </Fragment>
        ))}
      </TryIt>
      <div className={styles.actions}>
        <LinkButton href={`/${locale}/missions`}>{text.missions(missions)}</LinkButton>
        <LinkButton href={`/${locale}/labs/cluster`}>{text.cluster}</LinkButton>
      </div>
    </section>
  );
}
