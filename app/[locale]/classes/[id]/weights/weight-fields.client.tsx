"use client";

import { randomId } from "@/lib/browser/random-id";
import {
  type Category,
  categoryIdOf,
  findDefaultCategory,
  maxCategories,
  totalWeight,
} from "@/lib/classes/model/categories";
import type { Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import { Notice } from "@/lib/ui/primitives/notice";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import classes from "../../_parts/classes.module.css";
import { Choice } from "../../_parts/fields.client";
import { JsonField } from "../../_parts/forms.client";
import styles from "../../_parts/marking.module.css";
import { type NamedNumber, NamedNumbers } from "../../_parts/named-numbers.client";
import type { Option } from "../../_parts/options";
import { useDraftField } from "../../_parts/use-draft";

interface Props {
  locale: Locale;
  categories: readonly Category[];
  kinds: readonly string[];
  /** The assigned items, each with the name of the category that was chosen for it. */
  items: readonly { item: string; title: string; category?: string }[];
}

/** An entry gets its id when it is added. One from an older draft has only its key. */
type Entry = NamedNumber & { readonly id?: string };

/**
 * A kind or an item with the id of its category, or with the entry's key in an older draft. Kinds
 * have no colon, so the two never collide.
 */
type Placement = readonly [subject: string, category: string | number];

function listStoredPlacements({ categories, items }: Props): Placement[] {
  return categories.flatMap((category) => {
    const own = items.filter((each) => each.category === category.name).map(({ item }) => item);
    return [...category.kinds, ...own].map((subject) => [subject, categoryIdOf(category)] as const);
  });
}

export function WeightFields(props: Props) {
  const { locale, kinds, items } = props;
  const words = marking[locale].weights;
  const hydrated = useHydrated();
  const stored = props.categories.map((category, key) => ({
    key,
    id: categoryIdOf(category),
    name: category.name,
    value: String(category.weight),
  }));
  const [drafted, setEntries] = useDraftField<readonly Entry[]>("categories", stored);
  const entries = drafted.map((entry) => ({
    id: stored[entry.key]?.id ?? String(entry.key),
    ...entry,
  }));
  // The draft has only the edited places, so the others follow what is stored.
  const [edited, setEdited] = useDraftField<readonly Placement[]>("placements", []);
  const placements = new Map([...listStoredPlacements(props), ...edited]);

  const options = entries.map(({ id, name }, index) => ({
    value: id,
    label: name || words.name(index + 1),
  }));
  const weights = entries.map(({ id, value }) => ({ id, weight: Number(value) }));
  const defaultId = findDefaultCategory(weights)?.id;

  function findPlace(subject: string): string | undefined {
    const place = placements.get(subject);
    return entries.find(({ id, key }) => place === id || place === key)?.id;
  }

  function changeEntries(next: readonly Entry[]): void {
    setEntries(next.map((entry) => ({ id: randomId(), ...entry })));
  }

  const choice = (subject: string, label: string, offered: readonly Option[], unplaced = "") => (
    <Choice
      key={subject}
      label={label}
      options={offered}
      disabled={!hydrated}
      value={findPlace(subject) ?? unplaced}
      onChange={({ target }) => setEdited([...new Map(edited).set(subject, target.value)])}
    />
  );
  const itemOptions = [{ value: "", label: words.followsKind }, ...options];
  const usedIds = new Set([
    ...kinds.map((kind) => findPlace(kind) ?? defaultId),
    ...items.map(({ item }) => findPlace(item)),
  ]);
  const unused = entries.filter(
    ({ id, name, value }) => name && Number(value) > 0 && !usedIds.has(id),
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
            {kinds.map((kind) => choice(kind, words.kinds[kind] ?? kind, options, defaultId))}
          </div>
        </fieldset>
      )}
      {entries.length > 0 && items.length > 0 && (
        <details className={styles.exceptions} open={items.some(({ category }) => category)}>
          <summary>{words.exceptions}</summary>
          <div className={styles.choices}>
            {items.map(({ item, title }) => choice(item, title, itemOptions))}
          </div>
        </details>
      )}
      {unused.length > 0 && (
        <Notice tone="warn" role="status">
          {unused.map(({ id, name }) => (
            <p key={id}>{words.unused(name)}</p>
          ))}
        </Notice>
      )}
      <JsonField
        name="categories"
        value={entries.map(({ id, name, value }) => ({
          id,
          name,
          weight: value,
          kinds: kinds.filter((kind) => findPlace(kind) === id),
          items: items.map(({ item }) => item).filter((item) => findPlace(item) === id),
        }))}
      />
    </>
  );
}
