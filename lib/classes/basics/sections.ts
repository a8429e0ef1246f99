/** Sections that differ only in case are one section. */
export const sectionKey = (section: string): string => section.toLowerCase();

/**
 * Returns a function that maps all spellings of a section, such as "A" and "a", to the first one
 * that it has seen. It sees the sections of `members` first, so their spellings win.
 */
export function sectionSpelling(
  members: readonly { section: string }[],
): (section: string) => string {
  const spellings = new Map<string, string>();
  const spell = (section: string) => {
    const key = sectionKey(section);
    if (!spellings.has(key)) spellings.set(key, section);
    return spellings.get(key)!;
  };
  for (const { section } of members) spell(section);
  return spell;
}
