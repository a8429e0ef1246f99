"use client";
import { type ReactNode, useState } from "react";
import { formatValue, type Value } from "@/lib/contract/value";
import type { ValueWords } from "@/lib/i18n/messages/values";
import { highlightTypeScript } from "../primitives/highlight";
import styles from "./values.module.css";

interface Props {
  readonly label?: ReactNode;
  readonly value: Value;
  readonly words: ValueWords;
  readonly startsOpen?: boolean;
}

/** The length of a folded value's preview, in characters. */
const previewLength = 70;

export function canUnfold({ kind, text, entries, omitted }: Value): boolean {
  return Boolean(entries?.length || omitted) || (kind === "string" && text.length > previewLength);
}

/** A value on one line, which unfolds to its contents. */
export function ValueTree({ label, value, words, startsOpen = false }: Props): ReactNode {
  const [isOpen, setOpen] = useState(startsOpen);
  const head = (
    <>
      {label} <Preview value={value} room={isOpen && canUnfold(value) ? 0 : previewLength} />
    </>
  );
  if (!canUnfold(value)) return <div className={styles.leaf}>{head}</div>;
  const { entries, omitted = 0 } = value;
  const separator = value.kind === "map" ? " =>" : ":";
  return (
    <details
      className={styles.tree}
      open={startsOpen}
      onToggle={(event) => setOpen(event.currentTarget.open)}
    >
      <summary>{head}</summary>
      {isOpen && (
        <div>
          {!entries && <div className={styles.leaf}>{value.text}</div>}
          {entries?.map((entry, index) => (
            <ValueTree
              key={index}
              label={<span className={styles.key}>{entry.name + separator}</span>}
              value={entry.value}
              words={words}
              // Kubernetes nests many objects that have only one field.
              startsOpen={entries.length === 1}
            />
          ))}
          {omitted > 0 && <p className={styles.remark}>{words.more(omitted)}</p>}
        </div>
      )}
    </details>
  );
}

export function Preview({
  value,
  room,
}: {
  readonly value: Value;
  readonly room?: number;
}): ReactNode {
  const { kind, entries = [], omitted = 0 } = value;
  const text = formatValue(value, room);
  if (kind === "error" || kind === "opaque" || kind === "function")
    return <span data-syntax={kind}>{text}</span>;
  const size = entries.length + omitted;
  return (
    <>
      {["array", "map", "set"].includes(kind) && size > 1 && (
        <span data-syntax="opaque">({size}) </span>
      )}
      <HighlightedCode text={text} />
    </>
  );
}

export function HighlightedCode({ text }: { readonly text: string }): ReactNode {
  return highlightTypeScript(text).map((piece, index) => (
    <span key={index} data-syntax={piece.kind}>
      {piece.text}
    </span>
  ));
}
