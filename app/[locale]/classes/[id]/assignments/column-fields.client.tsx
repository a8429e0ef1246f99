"use client";

import type { ReactNode } from "react";
import {
  type ManualColumn,
  maxColumnPoints,
  maxCriteria,
  pointsOfRubric,
} from "@/lib/classes/basics/rubric";
import type { Locale } from "@/lib/i18n/locales";
import * as marking from "@/lib/i18n/messages/class-marking";
import { maxNameLength } from "@/lib/i18n/names";
import styles from "../../_parts/classes.module.css";
import { Checkbox, Input } from "../../_parts/fields.client";
import { JsonField } from "../../_parts/forms.client";
import { type NamedNumber, NamedNumbers } from "../../_parts/named-numbers.client";
import { useDraftField } from "../../_parts/use-draft";

interface Props {
  locale: Locale;
  name?: string;
  column?: ManualColumn;
  /** As the class's clock shows it. */
  due?: string | undefined;
  zoneHint: string;
  /** Fields that follow the name. */
  children?: ReactNode;
}

/** The fields of a new or an existing column that is marked by hand. */
export function ColumnFields({ locale, name, column, due, zoneHint, children }: Props) {
  const words = marking[locale].column;
  const [assistantsMayMark, setAssistantsMayMark] = useDraftField(
    "assistantsMayMark",
    column?.assistantsMayMark ?? false,
  );
  const [entries, setEntries] = useDraftField<readonly NamedNumber[]>(
    "rubric",
    column?.rubric.map((each, key) => ({ key, name: each.name, value: String(each.points) })) ?? [
      { key: 0, name: words.defaultCriterion, value: "" },
    ],
  );
  const rubric = entries.map((each) => ({ name: each.name, points: Number(each.value) }));
  return (
    <>
      <Input
        name="name"
        label={words.name}
        defaultValue={name}
        maxLength={maxNameLength}
        required
      />
      {children}
      <Input
        name="due"
        type="datetime-local"
        label={words.due}
        hint={`${words.dueHint} ${zoneHint}`}
        defaultValue={due}
        required={column === undefined || due !== ""}
      />
      <fieldset className={styles.group}>
        <legend>{words.rubric}</legend>
        <NamedNumbers
          entries={entries}
          onChange={setEntries}
          count={{ min: 1, max: maxCriteria }}
          range={{ min: 1, max: maxColumnPoints }}
          labels={{
            nameHeading: words.criterionHeading,
            valueHeading: words.pointsHeading,
            name: words.criterion,
            value: words.points,
            remove: words.removeCriterion,
            add: words.addCriterion,
            sum: words.sum(pointsOfRubric(rubric)),
          }}
        />
      </fieldset>
      <Checkbox checked={assistantsMayMark} onChange={setAssistantsMayMark}>
        {words.assistants}
      </Checkbox>
      <JsonField name="rubric" value={rubric} />
      <JsonField name="assistantsMayMark" value={assistantsMayMark} />
    </>
  );
}
