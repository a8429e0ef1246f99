import { ArrowRight, BadgeCheck } from "lucide";
import { computeLabStatus } from "@/lib/contract/stage-status";
import { fill } from "@/lib/i18n/fill";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/progress";
import * as separateRuns from "@/lib/i18n/messages/separate-runs";
import { Glyph } from "../course-map/glyphs/glyph";
import type { CourseMapPart } from "../course-map/region";
import { Icon } from "../primitives/icon";
import { Link } from "../primitives/link";
import { VisuallyHidden } from "../primitives/visually-hidden";
import {
  hasOnlyBasics,
  type LearnerProgress,
  type ProgressLesson,
  type ProgressMission,
} from "./done";
import styles from "./map-part.module.css";
import { progressIcons } from "./tally";

interface Props {
  locale: Locale;
  part: CourseMapPart;
  lesson: ProgressLesson;
  done: LearnerProgress;
  /** The lesson's missions that the learner has completed. */
  solved: readonly ProgressMission[];
  isStart: boolean;
}

/** A lesson with its labs on the progress map. It leads to the lab that is under way, or else to the lesson. */
export function MapPart({ locale, part, lesson, done, solved, isStart }: Props) {
  const text = messages[locale];
  const isRead = done.read.includes(lesson.id);
  const labs = lesson.labs.map((lab) => ({ ...lab, status: computeLabStatus(lab, done.evidence) }));
  const passed = labs.filter(({ status }) => status.pass);
  const underWay = labs.find(({ status }) => !status.pass && status.done.length > 0);
  const isVerified = passed.every(({ status }) => status.pass === "verified");

  const state = passed.length > 0 ? "built" : underWay ? "building" : isRead ? "read" : "untouched";
  const finished = underWay?.stages.map(({ id }) => underWay.status.done.includes(id));
  const isPartlyBuilt = passed.length > 0 && passed.length < lesson.labs.length;
  const hasBasics = underWay !== undefined && hasOnlyBasics(underWay, underWay.status);

  /** All that was done here. The tile has room for only the most important of it. */
  const facts = [
    isRead && text.read,
    passed.length > 0 && `${text.map.built}, ${isVerified ? text.verified : text.local}`,
    isPartlyBuilt && fill(text.map.labs, { done: passed.length, all: lesson.labs.length }),
    hasBasics && text.basics,
    underWay &&
      fill(text.stages, { done: underWay.status.done.length, all: underWay.stages.length }),
    underWay?.status.hasPassedSeparately && separateRuns[locale].label,
  ]
    .filter(Boolean)
    .join(", ");

  return (
    <div className={styles.place}>
      <Link
        href={underWay?.href ?? lesson.href}
        className={styles.part}
        data-state={isStart ? "start" : state}
        title={facts || undefined}
      >
        <Glyph lesson={lesson.id} className={styles.glyph} />
        <span className={styles.words}>
          <span className={styles.label} lang={part.lang}>
            {part.label}
          </span>
          {facts && <VisuallyHidden>: {facts}</VisuallyHidden>}
          {isStart && (
            <span className={styles.status}>
              {text.map.start} <Icon of={ArrowRight} size={12} />
            </span>
          )}
          {state !== "untouched" && (
            <span className={styles.status} aria-hidden>
              {state === "read" && (
                <>
                  <Icon of={progressIcons.lessons} size={12} /> {text.map.read}
                </>
              )}
              {state === "built" && (
                <>
                  <Icon of={progressIcons.labs} size={12} /> {text.map.yours}
                  {isVerified && <Icon of={BadgeCheck} size={13} />}
                  {isPartlyBuilt && !finished && ` · ${passed.length}/${lesson.labs.length}`}
                </>
              )}
              {state === "building" && hasBasics ? (
                <>
                  <Icon of={progressIcons.labs} size={12} /> {text.basics}
                </>
              ) : (
                <>
                  {finished && <Stages finished={finished} />}
                  {state === "building" &&
                    `${finished!.filter(Boolean).length}/${finished!.length}`}
                </>
              )}
            </span>
          )}
        </span>
      </Link>
      {solved.length > 0 && (
        <span className={styles.flags}>
          {solved.map(({ id, title, href }) => {
            const name = fill(text.map.solved, { title });
            return (
              <Link key={id} href={href} aria-label={name} title={name}>
                <span className={styles.flag}>
                  <Icon of={progressIcons.missions} size={11} />
                </span>
              </Link>
            );
          })}
        </span>
      )}
    </div>
  );
}

/** A bar for each stage of a lab: filled if it is finished, and hollow if not. */
export function Stages({ finished }: { finished: readonly boolean[] }) {
  return (
    <span className={styles.stages}>
      {finished.map((isFinished, index) => (
        <span key={index} data-finished={isFinished} />
      ))}
    </span>
  );
}
