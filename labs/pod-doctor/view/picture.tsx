import { group } from "d3-array";
import type { Locale } from "@/lib/i18n/locales";
import { StatusMark, type Status } from "@/lib/ui/primitives/status-mark";
import { advice } from "../causes";
import type { PodCard } from "../observe";
import { words } from "./words";
import styles from "./picture.module.css";

interface Props {
  readonly cards: readonly PodCard[];
  readonly groupBy: "symptom" | "cause";
  readonly selected: string;
  readonly onSelect: (name: string) => void;
  readonly locale: Locale;
}

const explanations = new Map(Object.entries(advice));
const marks = new Map<string, Status>([
  ["none", "passed"],
  ["Running", "passed"],
  ["unknown", "warning"],
  ["pod.starting", "queued"],
  ["undefined", "planned"],
]);

/** Pods in groups, of which one is selected. */
export function PodGroups({ cards, groupBy, selected, onSelect, locale }: Props) {
  const open = cards.find(({ name }) => name === selected) ?? cards[0];
  if (!open) return <p>{words.noFindings[locale]}</p>;
  const groups = group(
    cards,
    (card) => card[groupBy],
    (card) => (groupBy === "cause" ? card.object : ""),
  );
  return (
    <div className={styles.groups}>
      {[...groups].flatMap(([title, objects]) =>
        [...objects].map(([object, pods]) => (
          <div
            key={`${title} ${object}`}
            className={styles.group}
            role="group"
            aria-label={`${title} ${object}`}
          >
            <div className={styles.title}>
              <StatusMark status={marks.get(title) ?? "failed"}>{title}</StatusMark>
              {object && <span className={styles.quoted}>{object}</span>}
            </div>
            <div className={styles.pods}>
              {pods.map(({ name }) => (
                <button
                  key={name}
                  type="button"
                  className={styles.pod}
                  aria-pressed={name === open.name}
                  onClick={() => onSelect(name)}
                >
                  {name}
                </button>
              ))}
            </div>
          </div>
        )),
      )}
    </div>
  );
}

/** The clues and the diagnosis of the selected pod. */
export function PodDetails({
  cards,
  selected,
  locale,
}: Pick<Props, "cards" | "selected" | "locale">) {
  const open = cards.find(({ name }) => name === selected) ?? cards[0];
  if (!open) return null;
  return (
    <dl className={styles.details} aria-live="polite">
      <dt>
        {open.name} · {words.clues[locale]}
      </dt>
      {open.clues.map((clue, i) => (
        <dd key={i} className={styles.quoted}>
          {clue}
        </dd>
      ))}
      <dt>{words.diagnosis[locale]}</dt>
      <dd>{explanations.get(open.cause)?.[locale] ?? open.cause}</dd>
      {open.evidence && (
        <>
          <dt>{words.evidence[locale]}</dt>
          <dd className={styles.quoted}>{open.evidence}</dd>
        </>
      )}
    </dl>
  );
}
