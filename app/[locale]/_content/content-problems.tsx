import { byPlace, chineseAdvice, distinctIssues, type ContentIssue } from "@/lib/content";
import type { Locale } from "@/lib/i18n/locales";
import { messages } from "@/lib/i18n/messages";
import { classNames } from "@/lib/ui/primitives/class-names";
import { Notice } from "@/lib/ui/primitives/notice";
import styles from "./content-problems.module.css";

/** Lists content problems for the author. Built content has no issues, so readers never see this. */
export function ContentProblems({
  locale,
  issues,
  fatal = false,
}: {
  locale: Locale;
  issues: readonly ContentIssue[];
  fatal?: boolean;
}) {
  if (issues.length === 0) return null;
  const words = messages[locale].lesson.problems;
  const worst = issues.some(({ level }) => level === "error") ? "fail" : "warn";
  // Both languages report a mistake in a shared file. React would leave an item with a repeated key behind.
  const distinct = distinctIssues(issues);
  const errorsFirst = ["error", "warning"].flatMap((level) =>
    distinct.filter((issue) => issue.level === level).sort(byPlace),
  );
  return (
    <Notice
      tone={worst}
      title={fatal ? words.heading : words.warnings}
      className={classNames(styles.problems, worst === "fail" && styles.errors)}
    >
      <p>{worst === "fail" ? words.hint : words.warningsHint}</p>
      <ul className={styles.list}>
        {errorsFirst.map((issue) => (
          <li key={`${issue.file}:${issue.line}:${issue.code}:${issue.message}`}>
            <code translate="no">
              {issue.file}:{issue.line}
            </code>{" "}
            <strong>{issue.code}</strong> <span lang="en">{issue.message}</span>
            {locale === "zh" && <div>{chineseAdvice[issue.code]}</div>}
          </li>
        ))}
      </ul>
    </Notice>
  );
}
