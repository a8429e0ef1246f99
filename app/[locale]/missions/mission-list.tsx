import { Code } from "lucide";
import type { CourseMission } from "@/lib/content";
import { missionPath } from "@/lib/contract/mission";
import { stepKey } from "@/lib/contract/track";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { Glyph } from "@/lib/ui/course-map/glyphs/glyph";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { LockedMark } from "../_progress/locked-mark";
import { MissionStatus } from "./mission-status";
import styles from "./missions.module.css";

interface Props {
  readonly locale: Locale;
  readonly missions: readonly CourseMission[];
}

interface CardProps {
  readonly locale: Locale;
  readonly mission: CourseMission;
  /** The id of the lesson whose icon the card shows. */
  readonly lesson?: string;
}

export function MissionCard({ locale, mission, lesson }: CardProps) {
  const text = messages[locale];
  const { id, title, summary, difficulty, minutes, needsCode } = mission;
  return (
    <li>
      <div className={styles.title}>
        <Link href={missionPath(locale, id)}>{title}</Link>
        {lesson && <Glyph lesson={lesson} />}
      </div>
      <p>{inlineMarkup(summary)}</p>
      <p className={styles.facts}>
        <span data-difficulty={difficulty}>{text.difficulty[difficulty]}</span>{" "}
        {needsCode && (
          <span className={styles.code}>
            <Icon of={Code} size={14} /> {text.needsCode}
          </span>
        )}{" "}
        <span className={styles.minutes}>{text.minutes(minutes)}</span>{" "}
        <MissionStatus locale={locale} id={id} />{" "}
        {needsCode && <LockedMark locale={locale} step={stepKey("mission", id)} />}
      </p>
    </li>
  );
}

/** A lesson's missions, at its end. */
export function LessonMissions({ locale, missions }: Props) {
  const text = messages[locale];
  return (
    <section className={styles.ofLesson} aria-labelledby="lesson-missions">
      <div>
        <h2 id="lesson-missions">{text.ofLesson}</h2>
        <Link href={`/${locale}/missions`}>{text.all}</Link>
      </div>
      <ul className={styles.missions}>
        {missions.map((mission) => (
          <MissionCard key={mission.id} locale={locale} mission={mission} />
        ))}
      </ul>
    </section>
  );
}
