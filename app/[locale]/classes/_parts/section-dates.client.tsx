"use client";

/** The fields that choose the sections to which an assignment's dialog applies, and their dates. */
import { type ReactNode, useContext } from "react";
import { Choice, Input } from "./fields.client";
import { JsonField } from "./forms.client";
import type { Option } from "./options";
import { useKind } from "./terms.client";
import { DraftContext, useDraftField, useDraftState } from "./use-draft";

export interface SectionDates {
  /** Empty for the whole class. */
  readonly section: string;
  readonly assignmentId?: string;
  readonly due: string;
  readonly opens: string;
}

export interface AudienceOption extends Option {
  readonly sections: readonly SectionDates[];
}

interface Props {
  /** The first is the default. */
  audiences: readonly AudienceOption[];
  words: Readonly<Record<"section" | "due" | "opens" | "optional" | "zone", string>>;
  opensHints: Readonly<Record<"listed" | "mission", string>>;
}

const dateFields = ["due", "opens"] as const;
type DateField = (typeof dateFields)[number];

export function SectionDateFields({ audiences, words, opensHints }: Props): ReactNode {
  const [chosen, choose] = useDraftField<string>("section", audiences[0]!.value);
  const { value, sections } = audiences.find((each) => each.value === chosen) ?? audiences[0]!;
  const draft = useContext(DraftContext);
  const { fields } = useDraftState(draft);
  const hints = {
    due: words.zone,
    opens: opensHints[useKind() === "mission" ? "mission" : "listed"],
  };

  // A date that was typed for one section's stored assignment must not pass to another's.
  const areApart = sections.length > 1 || audiences[0]!.sections.length > 1;
  const nameOf = ({ section }: SectionDates, field: DateField) =>
    areApart ? `${field} ${section}` : field;
  const read = (dates: SectionDates, field: DateField) =>
    String(fields[nameOf(dates, field)] ?? dates[field]);
  // An edit keeps the dates that were typed for a section before another was chosen.
  const isChosen = ({ section }: SectionDates) => sections.some((each) => each.section === section);
  const isTyped = (dates: SectionDates) =>
    dateFields.some((field) => nameOf(dates, field) in fields);
  const shown = sections[0]!.assignmentId
    ? audiences[0]!.sections.filter((each) => isChosen(each) || isTyped(each))
    : sections;
  const bySection = shown.map((each) => ({
    ...each,
    onlyDates: !isChosen(each),
    due: read(each, "due"),
    opens: read(each, "opens"),
  }));

  return (
    <>
      {audiences.length > 1 && (
        <Choice
          label={words.section}
          options={audiences}
          value={value}
          onChange={({ target }) => choose(target.value)}
        />
      )}
      {dateFields.flatMap((field) =>
        bySection.map((dates, index) => (
          <Input
            key={nameOf(dates, field)}
            name={nameOf(dates, field)}
            type="datetime-local"
            label={areApart ? `${words[field]} · ${dates.section}` : words[field]}
            note={words.optional}
            hint={index === 0 ? hints[field] : undefined}
            value={dates[field]}
            onChange={({ currentTarget }) => draft.set(nameOf(dates, field), currentTarget.value)}
          />
        )),
      )}
      <JsonField name="bySection" value={bySection} />
    </>
  );
}
