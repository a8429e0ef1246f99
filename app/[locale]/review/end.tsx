import { type ReactNode, useEffect, useState } from "react";
import type { GeneratorListing } from "@/lib/contract/generated-question";
import type { Locale } from "@/lib/i18n/locales";
import * as messages from "@/lib/i18n/messages/daily-review";
import type { DailySession } from "@/lib/progress/client/daily-review/daily-review";
import { Link } from "@/lib/ui/primitives/link";
import { type LoadedItem, loadItem } from "./lesson-questions";
import styles from "./daily-review.module.css";
import { Step } from "./step";

interface Props {
  readonly locale: Locale;
  readonly today: DailySession;
  readonly generators: readonly GeneratorListing[];
  readonly takesFocus: boolean;
  /** The button to the learner's next step. */
  readonly children: ReactNode;
}

type Sections = Readonly<Record<"right" | "wrong", readonly LoadedItem[]>>;

/** Shown when today has nothing left to ask: what went well, and what will come back soon. */
export function SessionEnd({ locale, today, generators, takesFocus, children }: Props) {
  const words = messages[locale];
  const { done, hasMetAnything } = today;
  const [sections, setSections] = useState<Sections>({ right: [], wrong: [] });
  useEffect(() => {
    async function sectionsWith(wanted: keyof Sections): Promise<LoadedItem[]> {
      const asked = done.filter(({ item, result }) => item.kind !== "mission" && result === wanted);
      const all = await Promise.allSettled(
        asked.map(({ item }) => loadItem(item, locale, generators)),
      );
      const loaded = all.flatMap((one) => (one.status === "fulfilled" ? (one.value ?? []) : []));
      return [...new Map(loaded.map((one) => [one.path, one])).values()];
    }
    void Promise.all([sectionsWith("right"), sectionsWith("wrong")]).then(([right, wrong]) =>
      setSections({
        right: right.filter(({ path }) => !wrong.some((one) => one.path === path)),
        wrong,
      }),
    );
  }, [done, locale, generators]);

  const questions = done.filter(({ item }) => item.kind !== "mission");
  const right = questions.filter(({ result }) => result === "right").length;
  const wrong = questions.filter(({ result }) => result === "wrong").length;
  const hasSolved = done.some(({ item, result }) => item.kind === "mission" && result === "right");
  const empty = hasMetAnything ? words.nothingDue : words.nothingMet;
  return (
    <Step title={done.length > 0 ? words.end.title : empty.title} isEnd takesFocus={takesFocus}>
      {done.length === 0 && <p>{empty.lead}</p>}
      {(right > 0 || hasSolved) && (
        <div className={styles.outcome} data-result="right">
          <h3>{words.end.wentWell}</h3>
          {hasSolved && <p>{words.end.solved}</p>}
          {right > 0 && <p>{words.end.knew(right, questions.length)}</p>}
          <SectionList sections={sections.right} />
        </div>
      )}
      {wrong > 0 && (
        <div className={styles.outcome}>
          <h3>{words.end.comesBack}</h3>
          <p>{words.end.missed(wrong)}</p>
          <SectionList sections={sections.wrong} />
        </div>
      )}
      <div className={styles.actions}>{children}</div>
    </Step>
  );
}

function SectionList({ sections }: { readonly sections: readonly LoadedItem[] }) {
  if (sections.length === 0) return null;
  return (
    <ul className={styles.sections}>
      {sections.map(({ path, lang, sectionTitle, lessonTitle }) => (
        <li key={path} lang={lang}>
          <Link href={path}>{sectionTitle ?? lessonTitle}</Link>{" "}
          {sectionTitle && <span className={styles.quiet}>{lessonTitle}</span>}
        </li>
      ))}
    </ul>
  );
}
