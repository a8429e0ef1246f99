/** A copy of a value as it was at one moment of a run. It is plain data. */
export interface Value {
  /** An `opaque` value has contents that cannot be read without running code, as a getter has. */
  readonly kind:
    "string" | "constant" | "function" | "opaque" | "array" | "object" | "map" | "set" | "error";
  /** A primitive's text, an error's message, or a class name. It is "" for a plain container. */
  readonly text: string;
  /** A container's first entries. */
  readonly entries?: readonly Entry[];
  /** The number of entries, or of a string's characters, that were not copied. */
  readonly omitted?: number;
}

export interface Entry {
  /** A property's name, an index, or the text of a Map's key. */
  readonly name: string;
  readonly value: Value;
}

/** Prints a value on one line. Contents are left out once the text has about `room` characters. */
export function formatValue(value: Value, room = Infinity): string {
  const { kind, text, entries, omitted } = value;
  if (kind === "string") {
    const shown = text.slice(0, Math.max(room, 24));
    return JSON.stringify(shown) + (omitted || shown !== text ? "…" : "");
  }
  if (!entries || kind === "error") return text;

  const isList = kind === "array" || kind === "set";
  const left = room - text.length - 4;
  const items = isList
    ? formatItems(entries, left)
    : formatFields(entries, kind === "map" ? " => " : ": ", left);
  if (omitted || items.length < entries.length) items.push("…");
  const prefix = text && `${text} `;
  if (kind === "array") return `${prefix}[${items.join(", ")}]`;
  return items.length === 0 ? `${prefix}{}` : `${prefix}{ ${items.join(", ")} }`;
}

/** A list's items are alike, so the first ones get all the room. */
function formatItems(entries: readonly Entry[], room: number): string[] {
  const items: string[] = [];
  let left = room;
  for (const { value } of entries) {
    if (left <= 0) break;
    const item = formatValue(value, left);
    items.push(item);
    left -= item.length + 2;
  }
  return items;
}

/** Shows as many fields as fit when folded, and spends the remaining room on their contents. */
function formatFields(entries: readonly Entry[], separator: string, room: number): string[] {
  const fields: (Entry & { readonly foldedLength: number })[] = [];
  let left = room;
  for (const { name, value } of entries) {
    if (left <= 0) break;
    const foldedLength = formatValue(value, 0).length;
    fields.push({ name, value, foldedLength });
    left -= name.length + separator.length + foldedLength + 2;
  }
  return fields.map(({ name, value, foldedLength }) => {
    const text = formatValue(value, left > 0 ? left + foldedLength : 0);
    left -= text.length - foldedLength;
    return name + separator + text;
  });
}

export function isSameValue(a: Value | undefined, b: Value | undefined): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
