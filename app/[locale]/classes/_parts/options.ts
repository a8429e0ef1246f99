export interface Option {
  readonly value: string;
  readonly label: string;
  /** The heading under which a long list shows it. */
  readonly group?: string;
}

export function optionsOf(labels: Readonly<Record<string, string>>): Option[] {
  return Object.entries(labels).map(([value, label]) => ({ value, label }));
}

/** Returns a copy of the selection with these ids added or removed. */
export function setSelected(
  chosen: ReadonlySet<string>,
  ids: readonly string[],
  isSelected: boolean,
) {
  const next = new Set(chosen);
  for (const id of ids) {
    if (isSelected) next.add(id);
    else next.delete(id);
  }
  return next;
}
