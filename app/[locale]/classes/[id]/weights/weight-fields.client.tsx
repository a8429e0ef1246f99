"use client";

import { type Category, maxCategories, totalWeight } from "@/lib/classes/model/categories";
import type { Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import classes from "../../_parts/classes.module.css";
import { Choice } from "../../_parts/fields.client";
import { JsonField } from "../../_parts/forms.client";
import styles from "../../_parts/marking.module.css";
import { type NamedNumber, NamedNumbers } from "../../_parts/named-numbers.client";
import { useDraftField } from "../../_parts/use-draft";

interface Props {
  locale: Locale;
  categories: readonly Category[];
  kinds: readonly string[];
  /** The assigned items, each with the name of the category that was chosen for it. */
  items: readonly { item: string; title: string; category?: string }[];
}

/** The key of a category's entry, by kind or by item. Kinds have no colon, so the two never collide. */
type Placements = ReadonlyMap<string, number>;

function placementsOf({ categories, items }: Props): Placements {
  return new Map(
    categories.flatMap(({ name, kinds }, key) => {
      const own = items.filter(({ category }) => category === name).map(({ item }) => item);
      return [...kinds, ...own].map((subject) => [subject, key] as const);
    }),
  );
}

export function WeightFields(props: Props) {
  const { locale, kinds, items } = props;
  const words = marking[locale].weights;
  const hydrated = useHydrated();
  const [entries, setEntries] = useDraftField<readonly NamedNumber[]>(
    "categories",
    props.categories.map(({ name, weight }, key) => ({ key, name, value: String(weight) })),
  );
  const [placed, setPlaced] = useDraftField("placements", [...placementsOf(props)]);
  const placements: Placements = new Map(placed);
  const options = entries.map(({ key, name }, index) => ({
    value: String(key),
    label: name || words.name(index + 1),
  }));

  function changeEntries(next: readonly NamedNumber[]): void {
    setEntries(next);
    // After a removal, a key can pass to a new category, or to the next one at a save. The draft
    // therefore needs placements of its own.
    if (next.length < entries.length)
      setPlaced(placed.filter(([, key]) => next.some((it) => it.key === key)));
  }

  function place(subject: string, key: string): void {
    const next = new Map(placements);
    if (key === "") next.delete(subject);
    else next.set(subject, Number(key));
    setPlaced([...next]);
  }

  const choice = (subject: string, label: string, unplaced: string) => (
    <Choice
      key={subject}
      label={label}
      options={[{ value: "", label: unplaced }, ...options]}
      disabled={!hydrated}
      value={String(placements.get(subject) ?? "")}
      onChange={({ target }) => place(subject, target.value)}
    />
  );

  return (
    <>
      <fieldset className={classes.group}>
        <legend>{words.categories}</legend>
        <NamedNumbers
          entries={entries}
          onChange={changeEntries}
          count={{ min: 0, max: maxCategories }}
          range={{ min: 0, max: 100, decimals: 2 }}
          labels={{
            nameHeading: words.category,
            valueHeading: words.weightHeading,
            name: words.name,
            value: words.weightOf,
            remove: words.remove,
            add: words.add,
            sum: words.sum(totalWeight(entries.map(({ value }) => Number(value)))),
          }}
        />
      </fieldset>
      {entries.length > 0 && (
        <fieldset className={classes.group}>
          <legend>{words.byKind}</legend>
          <p className={classes.lead}>{words.byKindText}</p>
          <div className={styles.choices}>
            {kinds.map((kind) => choice(kind, words.kinds[kind] ?? kind, words.none))}
          </div>
        </fieldset>
      )}
      {entries.length > 0 && items.length > 0 && (
        <details className={styles.exceptions} open={items.some(({ category }) => category)}>
          <summary>{words.exceptions}</summary>
          <div className={styles.choices}>
            {items.map(({ item, title }) => choice(item, title, words.followsKind))}
          </div>
        </details>
      )}
      <JsonField
        name="categories"
        value={entries.map(({ key, name, value }) => ({
          name,
          weight: value,
          kinds: kinds.filter((kind) => placements.get(kind) === key),
          items: items.map(({ item }) => item).filter((item) => placements.get(item) === key),
        }))}
      />
    </>
  );
}
