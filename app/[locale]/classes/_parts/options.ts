export interface Option {
  readonly value: string;
  readonly label: string;
}

export function optionsOf(labels: Readonly<Record<string, string>>): Option[] {
  return Object.entries(labels).map(([value, label]) => ({ value, label }));
}

/** A selection after some of its checkboxes were checked or cleared. */
export function withAll(chosen: ReadonlySet<string>, ids: readonly string[], on: boolean) {
  const next = new Set(chosen);
  for (const id of ids)
    if (on) next.add(id);
    else next.delete(id);
  return next;
}
