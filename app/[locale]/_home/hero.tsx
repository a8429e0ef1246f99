import { Braces, SquareTerminal } from "lucide";
import { SmallCluster } from "@/cluster/ui/small-cluster/small-cluster.client";
import { courseHas, readyLessons, type Course } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/home";
import * as progress from "@/lib/i18n/messages/progress";
import { Icon } from "@/lib/ui/primitives/icon";
import { Link } from "@/lib/ui/primitives/link";
import { LinkButton } from "@/lib/ui/primitives/link-button";
import { courseIds } from "@/lib/ui/progress/done";
import { progressModules } from "../_progress/account-done.server";
import { Continue } from "../_progress/continue.client";
import { planWithFormerSteps } from "../_progress/study-plan";
import { HomeAgenda } from "../classes/_parts/home-agenda.client";
import { DailyReviewOffer } from "../review/offer.client";
import { tour } from "./doors";
import styles from "./hero.module.css";
import { ReturningTally } from "./returning.client";

interface Props {
  readonly locale: Locale;
  readonly course: Course;
}

/** The first screen. It has the parts for a newcomer and for a returning learner, and the style sheet shows one or the other. */
export async function Hero({ locale, course }: Props) {
  const text = messages[locale];
  const [before, stressed, after] = text.title;
  const ids = courseIds(await progressModules(locale));
  const hasTour = !course.home && readyLessons(course).some(({ id }) => id === tour);

  return (
    <div className={styles.hero} data-plain={course.home ? "" : undefined}>
      <div className={styles.opening}>
        <h1>
          {course.home?.title ?? (
            <>
              {before}
              <span>{stressed}</span>
              {after}
            </>
          )}
        </h1>
        <p className={styles.welcome}>{text.welcome}</p>
        <p className={styles.lead}>{course.home?.lead ?? text.lead}</p>
        <div className={styles.actions}>
          <Continue plan={planWithFormerSteps(course, locale)} />
          <LinkButton
            href={hasTour ? `/${locale}/learn/${tour}` : `/${locale}/course`}
            className={styles.lookAround}
          >
            {hasTour ? text.toTour : text.toCourse}
          </LinkButton>
        </div>
      </div>
      <div className={styles.own}>
        <div className={styles.dailyReview}>
          <DailyReviewOffer locale={locale} />
        </div>
        <div className={styles.tally}>
          <ReturningTally ids={ids} text={progress[locale].tally} />
        </div>
        <Link href={`/${locale}/progress`} className={styles.toProgress}>
          {text.toProgress}
        </Link>
      </div>
      {!course.home && (
        <figure id="cluster" className={styles.figure}>
          <SmallCluster locale={locale} />
          <figcaption>{courseHas(course).labs ? text.caption : text.captionWithoutLabs}</figcaption>
        </figure>
      )}
      <div className={styles.agenda}>
        <HomeAgenda locale={locale} />
      </div>
      {!course.home && <Primers locale={locale} course={course} />}
    </div>
  );
}

const primerIcons = { typescript: Braces, "kubectl-basics": SquareTerminal } as const;

/** Links to the lessons for those who lack TypeScript or kubectl, if the course has them. */
function Primers({ locale, course }: Props) {
  const text = messages[locale];
  const has = courseHas(course);
  const primers = (["typescript", "kubectl-basics"] as const)
    .filter((primer) => primer !== "typescript" || has.labs)
    .filter((primer) => readyLessons(course).some(({ id }) => id === primer));
  const lacksPrimer = has.labs && !primers.includes("typescript");
  return (
    <ul className={styles.primers}>
      {lacksPrimer && (
        <li>
          <Icon of={Braces} size={16} /> {text.needsTypeScript}
        </li>
      )}
      {primers.map((id) => (
        <li key={id}>
          <Icon of={primerIcons[id]} size={16} />
          <span>
            {text.primers[id].text}{" "}
            <Link href={`/${locale}/learn/${id}`}>{text.primers[id].link}</Link>
          </span>
        </li>
      ))}
    </ul>
  );
}
