import type { ReactNode } from "react";
import { isMissionDone } from "@/lib/contract/mission";
import type { CourseHas } from "@/lib/i18n/course-has";
import type { Locale } from "@/lib/i18n/locales";
import * as course from "@/lib/i18n/messages/course";
import * as messages from "@/lib/i18n/messages/progress";
import { CourseMap } from "../course-map/course-map";
import type { CourseMapPart } from "../course-map/region";
import { Icon } from "../primitives/icon";
import { VisuallyHidden } from "../primitives/visually-hidden";
import type { LearnerProgress, ProgressModule } from "./done";
import { MapPart, Stages } from "./map-part";
import part from "./map-part.module.css";
import styles from "./progress-map.module.css";
import { progressIcons } from "./tally";

interface Props {
  locale: Locale;
  has: CourseHas;
  modules: readonly ProgressModule[];
  done: LearnerProgress;
  /** The lesson that is marked as the place to start. */
  start?: string | undefined;
  note?: ReactNode;
}

/** The course's map, lit up where the learner has read, built or fixed something. */
export function ProgressMap({ locale, has, modules, done, start, note }: Props) {
  const text = messages[locale].map;
  const lessons = new Map(modules.flatMap((each) => each.lessons).map((each) => [each.id, each]));
  const solved = modules
    .flatMap(({ missions }) => missions)
    .filter(({ id }) => isMissionDone(id, done));
  const drawPart = (drawn: CourseMapPart) => (
    <MapPart
      locale={locale}
      done={done}
      part={drawn}
      lesson={lessons.get(drawn.lesson)!}
      solved={solved.filter(({ lesson }) => lesson === drawn.lesson)}
      isStart={drawn.lesson === start}
    />
  );
  const regions = modules.map((module) => ({
    id: module.id,
    title: module.title,
    parts: module.lessons.map(({ id, short, title, lang, href }) => ({
      lesson: id,
      label: short ?? title,
      lang: short ? undefined : lang,
      href,
    })),
  }));
  return (
    <section className={styles.board} aria-labelledby="progress-map">
      <h2 id="progress-map" className={styles.title}>
        <VisuallyHidden>{text.title}</VisuallyHidden>
      </h2>
      <div className={styles.head}>
        <Legend locale={locale} has={has} />
        {note && <p>{note}</p>}
      </div>
      <CourseMap
        modules={regions}
        text={course[locale].map}
        drawPart={drawPart}
        listPath={`/${locale}/course`}
      />
    </section>
  );
}

/** A screen reader needs no legend, because each part says its state. */
function Legend({ locale, has }: Pick<Props, "locale" | "has">) {
  const text = messages[locale].map;
  return (
    <ul className={styles.legend} aria-hidden>
      <li>
        <span className={styles.read}>
          <Icon of={progressIcons.lessons} size={13} />
        </span>
        {text.read}
      </li>
      {has.labs && (
        <>
          <li>
            <span className={styles.stages}>
              <Stages finished={[true, true, false, false]} />
            </span>
            {text.building}
          </li>
          <li>
            <span className={styles.built}>
              <Icon of={progressIcons.labs} size={13} />
            </span>
            {text.built}
          </li>
        </>
      )}
      {has.missions && (
        <li>
          <span className={part.flag}>
            <Icon of={progressIcons.missions} size={11} />
          </span>
          {text.incident}
        </li>
      )}
    </ul>
  );
}
