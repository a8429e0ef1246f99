import { type KeyboardEvent, type ReactNode, useEffect, useState } from "react";
import { shortenPrompt } from "@/lib/classes/model/question-names";
import type { TaskKind } from "@/lib/contract/exam";
import { isFixedQuestion } from "@/lib/contract/exam-pools";
import { messageOf } from "@/lib/contract/message-of";
import type { Locale } from "@/lib/i18n/locales";
import type { en } from "@/lib/i18n/messages/class-exam-setup";
import { PartFailure } from "@/lib/ui/loading/part-failure";
import { inlineMarkup } from "@/lib/ui/mdx/inline-markup";
import { Button } from "@/lib/ui/primitives/button";
import shared from "../../../_parts/classes.module.css";
import { Checkbox, Input } from "../../../_parts/fields.client";
import { setSelected } from "../../../_parts/options";
import { entriesOf, type ExamModule, type PoolEntry } from "./draft";
import { createEntryFilter } from "./entry-search";
import { useFormWords, useIsProblemSet } from "./form-kind";
import { QuestionPreview } from "./question-preview";
import styles from "./setup.module.css";
import type { QuestionBank } from "./use-question-bank";

interface Props {
  locale: Locale;
  bank: QuestionBank;
  modules: readonly ExamModule[];
  kind: TaskKind;
  /** The ids of the pool's entries. */
  selected: ReadonlySet<string>;
  onChange: (pool: readonly string[]) => void;
}

function describeEntry(entry: PoolEntry, setup: typeof en): string {
  const facts =
    entry.kind === "question"
      ? [
          entry.id,
          !isFixedQuestion(entry.id) && setup.generated,
          entry.isReleased ? setup.released : entry.examOnly && setup.examOnly,
          entry.isInLesson && setup.inLesson,
        ]
      : [
          setup.minutes(entry.minutes),
          entry.examOnly && setup.examOnly,
          !entry.hasDiagnosis && setup.noDiagnosis,
          entry.fixesSource && setup.fixesSource,
        ];
  return facts.filter(Boolean).join(" · ");
}

/** Moves the items that pass the test to the front, and otherwise keeps the order. */
const moveFirst = <T,>(items: readonly T[], test: (item: T) => boolean): T[] =>
  items.toSorted((a, b) => Number(test(b)) - Number(test(a)));

/** Enter in the search field would otherwise save the exam. */
function ignoreEnter(event: KeyboardEvent): void {
  if (event.key === "Enter") event.preventDefault();
}

/** Everything of one kind that the course offers, with a search. A search never changes the pool. */
export function EntryPicker({ locale, bank, modules, kind, selected, onChange }: Props): ReactNode {
  const { setup } = useFormWords(locale);
  const isProblemSet = useIsProblemSet();
  const { texts, requestTexts } = bank;
  const hasQuestions = kind === "question";
  const isSelected = (entry: PoolEntry) => entry.kind === kind && selected.has(entry.id);
  const [query, setQuery] = useState("");
  const [previewed, setPreviewed] = useState<PoolEntry>();
  // The order is fixed when the list opens, so that no row moves under the pointer.
  const [offered] = useState(() =>
    moveFirst(modules, ({ entries }) => entries.some(isSelected)).map((each) => {
      const entries = each.entries.filter((entry) => entry.kind === kind);
      return { ...each, entries: moveFirst(entries, isSelected) };
    }),
  );
  const quizQuestions = entriesOf(offered).filter(({ isInLesson }) => isInLesson);
  const [showsQuizzes, setShowsQuizzes] = useState(isProblemSet || quizQuestions.some(isSelected));
  useEffect(() => {
    if (hasQuestions) requestTexts();
  }, [hasQuestions, requestTexts]);

  const findQuestion = ({ id }: PoolEntry) => (hasQuestions ? texts.value?.get(id) : undefined);
  const isSearching = query.trim() !== "";
  const isLoading = hasQuestions && !texts.value && !texts.failure;
  const isListed = isSearching
    ? createEntryFilter(query, (entry) => findQuestion(entry)?.text)
    : (entry: PoolEntry) => showsQuizzes || !entry.isInLesson || isSelected(entry);
  const groups = offered
    .map((each) => ({ ...each, entries: each.entries.filter(isListed) }))
    .filter(({ entries }) => entries.length > 0);
  const select = (entries: readonly PoolEntry[]) => (on: boolean) => {
    const changed = entries.map(({ id }) => id);
    onChange([...setSelected(selected, changed, on)]);
  };

  function renderEntry(entry: PoolEntry): ReactNode {
    const title = findQuestion(entry)?.samplePrompt?.[locale] ?? entry.title;
    return (
      <div key={entry.id} className={styles.entry}>
        <Checkbox checked={isSelected(entry)} onChange={select([entry])}>
          {inlineMarkup(title)} <small>{describeEntry(entry, setup)}</small>
        </Checkbox>
        {hasQuestions && (
          <Button
            kind="quiet"
            size="small"
            aria-label={`${setup.preview.open} · ${shortenPrompt(title)}`}
            onClick={() => setPreviewed(entry)}
          >
            {setup.preview.open}
          </Button>
        )}
      </div>
    );
  }

  return (
    <>
      <div className={styles.search}>
        <Input
          name="search"
          type="search"
          label={setup.search}
          value={query}
          onValueChange={setQuery}
          onKeyDown={ignoreEnter}
        />
        {hasQuestions && texts.failure && (
          <PartFailure retry={texts.failure.retry} reason={messageOf(texts.failure.error)} />
        )}
        <div className={styles.scope}>
          <span role="status">
            {isSearching && (isLoading ? setup.loading : setup.matches(entriesOf(groups).length))}
          </span>
          {!isSearching && quizQuestions.length > 0 && (
            <Checkbox checked={showsQuizzes} onChange={setShowsQuizzes}>
              {setup.showQuizzes}
            </Checkbox>
          )}
        </div>
      </div>
      <div className={`${shared.checklist} ${styles.entries}`}>
        {groups.map(({ id, title, entries }) => (
          <fieldset key={id}>
            <legend>
              <Checkbox checked={entries.every(isSelected)} onChange={select(entries)}>
                {isSearching ? setup.allMatchesOf(title) : setup.allOf(title)}
              </Checkbox>
            </legend>
            {entries.map(renderEntry)}
          </fieldset>
        ))}
      </div>
      {previewed && (
        <QuestionPreview
          locale={locale}
          bank={bank}
          entry={previewed}
          isSelected={isSelected(previewed)}
          onSelect={select([previewed])}
          onClose={() => setPreviewed(undefined)}
        />
      )}
    </>
  );
}
