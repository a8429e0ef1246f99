import type { CourseMission } from "@/lib/content";
import { missionPath } from "@/lib/contract/mission";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/missions";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Link } from "@/lib/ui/primitives/link";
import { StatusMark } from "@/lib/ui/primitives/status-mark";
import { MissionMark } from "./mission-mark.client";
import styles from "./missions.module.css";

interface Props {
  readonly locale: Locale;
  readonly missions: readonly CourseMission[];
}

export function MissionList({ locale, missions }: Props) {
  const text = messages[locale];
  const marks = {
    verified: <StatusMark status="verified">{text.verified}</StatusMark>,
    done: <StatusMark status="passed">{text.done}</StatusMark>,
  };
  return (
    <ul className={styles.missions}>
      {missions.map(({ id, title, summary, difficulty, minutes }) => (
        <li key={id}>
          <Link href={missionPath(locale, id)}>{title}</Link>
          <p>{inlineMarkup(summary)}</p>
          <p className={styles.facts}>
            <span data-difficulty={difficulty}>{text.difficulty[difficulty]}</span>{" "}
            <span>{text.minutes(minutes)}</span> <MissionMark id={id} {...marks} />
          </p>
        </li>
      ))}
    </ul>
  );
}

/** A lesson's missions, at its end. */
export function LessonMissions(props: Props) {
  const text = messages[props.locale];
  return (
    <section className={styles.ofLesson} aria-labelledby="lesson-missions">
      <div>
        <h2 id="lesson-missions">{text.ofLesson}</h2>
        <Link href={`/${props.locale}/missions`}>{text.all}</Link>
      </div>
      <MissionList {...props} />
    </section>
  );
}
