import { SquareTerminal } from "lucide";
import type { ReactNode } from "react";
import { linkMission, type MissionUrls } from "@/cluster/ui/common/mission-data";
import { siteUrl } from "@/lib/browser/site-url";
import { getMissions } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { Button } from "@/lib/ui/primitives/button";
import { Icon } from "@/lib/ui/primitives/icon";
import { clusterUrls } from "../labs/cluster/urls.server";
import { withRunButtons } from "./commands";
import { LazyTryIt } from "./lazy-try-it.client";
import styles from "./try-it.module.css";

interface Props {
  readonly locale: Locale;
  readonly title: string;
  readonly minutes: number;
  readonly mission: MissionUrls;
  readonly children: ReactNode;
}

/** A text with commands, and a cluster that loads when the reader first runs one. */
async function TryIt({ locale, title, minutes, mission, children }: Props) {
  const { tryIt: text, ...words } = messages[locale];
  return (
    <LazyTryIt
      label={`${text.label}: ${title}`}
      className={styles.tryIt}
      setup={{ locale, mission, urls: await clusterUrls(locale) }}
      notes={{ idle: text.note, loading: text.loading, failed: text.failed }}
      startButton={
        <Button size="small" kind="primary" data-command="">
          {text.start}
        </Button>
      }
    >
      <div className={styles.text}>
        <p className={styles.title}>
          <span>
            <Icon of={SquareTerminal} size={16} /> {text.label} · {words.minutes(minutes)}
          </span>{" "}
          <strong>{title}</strong>
        </p>
        {children}
      </div>
    </LazyTryIt>
  );
}

/** `<Cluster>` in a lesson. */
export async function TextTryIt({
  id,
  locale,
  children,
}: Pick<Props, "locale" | "children"> & { readonly id: string }) {
  const listing = (await getMissions()).find((one) => one.id === id);
  // In development, the page lists the mission's errors.
  if (!listing) return children;
  const { urls } = linkMission(listing, locale, siteUrl);
  return (
    <TryIt
      locale={locale}
      title={listing.title[locale]}
      minutes={listing.minutes}
      mission={{ urls }}
    >
      {withRunButtons(children, locale)}
    </TryIt>
  );
}
