import { fixCommand } from "@/lib/contract/mission";
import { isChange } from "@/lib/contract/fix-review";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { clockText } from "@/cluster/session/timeline/clock-text";
import type { PanelProps } from "../../store/store";
import styles from "./fix-review.module.css";
import { fixReviewWords } from "./words";

interface Props extends Omit<PanelProps, "store"> {
  /** The commands of the mission's solution. Empty where the site withholds them. */
  readonly solution: readonly string[];
}

/** The part of the debrief that is about the student's own fix. */
export function FixReviewSummary({
  state: { status, notes, deployed, isReplay },
  locale,
  solution,
}: Props) {
  const words = fixReviewWords[locale];
  const summary = status?.grade?.summary;
  if (!summary || isReplay) return null;

  const { recoveredAfter, failedRequests, risky, answered } = summary;
  const figures = [
    [words.recovery, clockText(recoveredAfter)],
    [
      status?.incident?.measure === "checks" ? words.failedChecks : words.failedRequests,
      failedRequests,
    ],
    [words.hints, notes.hints],
  ] as const;

  const studentChanges = [
    ...summary.changes,
    ...Object.keys(deployed).map((lab) => `${words.source}: ${lab}`),
  ];
  const solutionChanges = solution.flatMap((line) =>
    line === fixCommand ? words.source : isChange(line) ? line : [],
  );

  return (
    <section className={styles.review} aria-label={words.title}>
      <h2>{words.title}</h2>
      <dl className={styles.figures}>
        {figures.map(
          ([label, value]) =>
            value !== undefined && (
              <div key={label}>
                <dt>{label}</dt>
                <dd>{value}</dd>
              </div>
            ),
        )}
      </dl>
      {risky.length === 0 ? (
        <p>{words.noRisk}</p>
      ) : (
        <>
          <h3>{words.risky}</h3>
          {risky.map(({ line, harms, failedRequests }, i) => (
            <div key={i}>
              <pre translate="no">{line}</pre>
              <ul className={styles.list}>
                {harms.map((harm) => (
                  <li key={harm.en}>{inlineMarkup(words.undone(harm[locale]))}</li>
                ))}
                {failedRequests > 0 && <li>{words.failedAfter(failedRequests)}</li>}
              </ul>
            </div>
          ))}
        </>
      )}
      {answered.length > 0 && (
        <>
          <h3>{words.answered}</h3>
          <ul className={styles.list}>
            {answered.map((text) => (
              <li key={text.en}>{inlineMarkup(text[locale])}</li>
            ))}
          </ul>
        </>
      )}
      {solutionChanges.length > 0 && (
        <>
          <h3>{words.yours(studentChanges.length)}</h3>
          <pre translate="no">{studentChanges.join("\n")}</pre>
          <h3>{words.model(solutionChanges.length)}</h3>
          <pre translate="no">{solutionChanges.join("\n")}</pre>
        </>
      )}
    </section>
  );
}
