import { ArrowRight } from "lucide";
import { getCourse, getMissions, missionsOf } from "@/lib/content";
import { missionPath, type MissionListing } from "@/lib/contract/mission";
import { languageTag, type Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { VisuallyHidden } from "@/lib/ui/primitives/visually-hidden";
import { MissionStatus } from "./mission-status";
import styles from "./outages.module.css";

type Outage = MissionListing & NonNullable<MissionListing["outage"]>;

/** The course's missions that are modeled on a real outage, the most recent first. */
export async function outagesOf(locale: Locale): Promise<Outage[]> {
  const [course, listings] = await Promise.all([getCourse(locale), getMissions()]);
  const offered = new Set(missionsOf(course).map(({ id }) => id));
  return listings
    .flatMap((one) => (one.outage && offered.has(one.id) ? [{ ...one, ...one.outage }] : []))
    .sort((a, b) => b.date.localeCompare(a.date));
}

/** Each card looks like the company's status page on that day, and is one link. */
export function OutageCards({
  locale,
  outages,
}: {
  readonly locale: Locale;
  readonly outages: readonly Outage[];
}) {
  const text = messages[locale];
  const day = new Intl.DateTimeFormat(languageTag[locale], {
    dateStyle: "medium",
    timeZone: "UTC",
  });
  return (
    <ul className={styles.outages}>
      {outages.map(({ id, company, date, impact, summary, difficulty, minutes }) => (
        <li key={id}>
          <div className={styles.status}>
            <h3 translate="no">{company}</h3>
            <time dateTime={date}>{day.format(new Date(date))}</time>
            <span className={styles.uptime} aria-hidden />
            <strong>{impact[locale]}</strong>
          </div>
          <p>{inlineMarkup(summary[locale])}</p>
          <p className={styles.action}>
            <Link href={missionPath(locale, id)}>
              {text.outages.start}
              <VisuallyHidden>: {company}</VisuallyHidden> <Icon of={ArrowRight} size={16} />
            </Link>{" "}
            <small>
              {text.difficulty[difficulty]} · {text.minutes(minutes)}
            </small>{" "}
            <MissionStatus locale={locale} id={id} />
          </p>
        </li>
      ))}
    </ul>
  );
}
