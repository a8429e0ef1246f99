"use client";
import { ArrowDownToLine, ArrowRight } from "lucide";
import { type ReactNode, type SubmitEvent, useState } from "react";
import type { Totals } from "@/lib/contract/inspection";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { IconButton } from "../primitives/icon-button";
import { NumberInput } from "../primitives/number-input";

interface FilterProps {
  /** They are unknown until the site's visits have been recorded. */
  readonly processes: Totals["processes"] | undefined;
  readonly process: string | undefined;
  readonly onChange: (process: string | undefined) => void;
  readonly words: ValueWords;
}

/** Narrows a site's visits to one process. The chosen one is listed even if it has none. */
export function ProcessFilter({
  processes = [],
  process,
  onChange,
  words,
}: FilterProps): ReactNode {
  if (process === undefined && processes.length < 2) return null;
  const names = [...new Set([processes.map(([name]) => name), process ?? []].flat())];
  names.sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return (
    <select
      aria-label={words.process}
      value={process === undefined ? -1 : names.indexOf(process)}
      onChange={(event) => onChange(names[Number(event.currentTarget.value)])}
    >
      <option value={-1}>{words.allProcesses}</option>
      {names.map((name, index) => (
        <option key={name} value={index}>
          {name || words.testItself}
        </option>
      ))}
    </select>
  );
}

interface FinderProps {
  /** The number of the site's last visit. */
  readonly max: number;
  readonly onFind: (number: number) => void;
  readonly onLast: () => void;
  readonly words: ValueWords;
}

/** Goes to a visit by its number, or to the last one that is listed. */
export function VisitFinder({ max, onFind, onLast, words }: FinderProps): ReactNode {
  const [number, setNumber] = useState("");
  function find(event: SubmitEvent): void {
    event.preventDefault();
    onFind(Number(number));
  }
  return (
    <form onSubmit={find}>
      <NumberInput
        required
        min={1}
        max={max}
        aria-label={words.visitNumber}
        placeholder={words.visitPlaceholder}
        value={number}
        onValueChange={setNumber}
      />
      <IconButton type="submit" icon={ArrowRight} label={words.toVisit} />
      <IconButton icon={ArrowDownToLine} label={words.toLast} onClick={onLast} />
    </form>
  );
}
