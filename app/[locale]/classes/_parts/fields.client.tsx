"use client";

import { groups } from "d3-array";
import { type ComponentProps, type ReactNode, useContext, useId } from "react";
import { Field, TextInput } from "@/lib/ui/primitives/field";
import field from "@/lib/ui/primitives/field.module.css";
import { NumberInput, type NumberInputProps } from "@/lib/ui/primitives/number-input";
import { useHydrated } from "@/lib/ui/primitives/use-hydrated";
import styles from "./classes.module.css";
import type { Option } from "./options";
import { DraftContext, IsEditContext, useDraftField } from "./use-draft";

interface DraftProps {
  value?: string;
  defaultValue?: undefined;
  disabled?: true;
  onChange?: (event: { currentTarget: { value: string } }) => void;
}

/**
 * The props that tie an uncontrolled field to its form's draft, if the form keeps one or edits
 * stored values. Until it is edited, the field then follows the value that the page gets.
 */
function useDraftProps(
  name: string | undefined,
  control: { value?: unknown; defaultValue?: unknown; onChange?: unknown },
): DraftProps {
  const { key } = useContext(DraftContext);
  const isEdit = useContext(IsEditContext);
  const hydrated = useHydrated();
  const [value, setValue] = useDraftField(name ?? "", String(control.defaultValue ?? ""));
  const usesDraft = key !== undefined || isEdit;
  if (!usesDraft || !name || control.value !== undefined || control.onChange) return {};
  return {
    value,
    defaultValue: undefined,
    // The draft would miss an edit that is made before the script has loaded.
    ...(!hydrated && { disabled: true }),
    onChange: ({ currentTarget }) => setValue(currentTarget.value),
  };
}

type InputProps = ComponentProps<typeof TextInput> & {
  name: string;
  label: string;
  hint?: string;
  note?: string;
};

export function Input({ name, label, hint, note, ...control }: InputProps) {
  const draftProps = useDraftProps(name, control);
  return (
    <Field name={name} label={label} hint={hint} note={note}>
      <TextInput autoComplete="off" {...control} {...draftProps} />
    </Field>
  );
}

type NumberFieldProps = NumberInputProps &
  Pick<InputProps, "name" | "label" | "hint" | "note"> & { max: number };

export function NumberField({ name, label, hint, note, ...control }: NumberFieldProps): ReactNode {
  const draftProps = useDraftProps(name, control);
  return (
    <Field name={name} label={label} hint={hint} note={note}>
      <TextInput render={<NumberInput {...control} {...draftProps} />} />
    </Field>
  );
}

/** It has no `maxLength`, which would cut a pasted text silently. The server refuses one that is too long. */
export function CommentInput(props: Omit<InputProps, "name">): ReactNode {
  return <Input {...props} name="text" render={<textarea rows={4} />} required />;
}

interface CheckboxProps {
  checked: boolean;
  onChange: (checked: boolean) => void;
  children: ReactNode;
}

export function Checkbox({ checked, onChange, children }: CheckboxProps) {
  const hydrated = useHydrated();
  return (
    <label className={styles.check}>
      <input
        type="checkbox"
        checked={checked}
        disabled={!hydrated}
        onChange={(event) => onChange(event.target.checked)}
      />
      <span>{children}</span>
    </label>
  );
}

interface ChoiceProps extends ComponentProps<"select"> {
  label: string;
  options: readonly Option[];
}

function renderOption({ value, label }: Option): ReactNode {
  return (
    <option key={value} value={value}>
      {label}
    </option>
  );
}

/** A native select: it copes with hundreds of options, and works before the script has loaded. */
export function Choice({ label, options, ...select }: ChoiceProps) {
  const id = useId();
  const draftProps = useDraftProps(select.name, select);
  return (
    <div className={field.field}>
      <label htmlFor={id} className={field.label}>
        {label}
      </label>
      <select id={id} className={field.control} {...select} {...draftProps}>
        {groups(options, ({ group }) => group).map(([group, inGroup]) =>
          group === undefined ? (
            inGroup.map(renderOption)
          ) : (
            <optgroup key={group} label={group}>
              {inGroup.map(renderOption)}
            </optgroup>
          ),
        )}
      </select>
    </div>
  );
}

/** Defaults to the browser's zone. */
export function TimeZoneChoice({ label, current }: { label: string; current?: string }) {
  const hydrated = useHydrated();
  const zone = current ?? (hydrated ? Intl.DateTimeFormat().resolvedOptions().timeZone : "UTC");
  const zones = new Set([...(hydrated ? Intl.supportedValuesOf("timeZone") : []), "UTC", zone]);
  const options = [...zones].map((value) => ({ value, label: value.replaceAll("_", " ") }));
  return (
    <Choice
      key={String(hydrated)}
      name="timeZone"
      label={label}
      options={options}
      defaultValue={zone}
    />
  );
}
