/** The staff's notes to a whole class. */
import type { ClassSite } from "./access";

export interface NoteTarget {
  readonly lab: string;
  readonly test: string;
}

/**
 * Changes when the test does. Without a digest of its own, that is whenever its lab changes.
 * It is undefined if the course does not have the test.
 */
export async function findTestDigest(
  { catalog, loadTestDigests }: ClassSite,
  { lab: id, test }: NoteTarget,
): Promise<string | undefined> {
  const lab = catalog.labs.get(id);
  if (!lab?.tests.some((each) => each.id === test)) return undefined;
  return (await loadTestDigests?.(id))?.get(test) ?? lab.version;
}

/** Whether the note's test has changed, so that students do not see it until the staff save it again. */
export async function isOutdated(
  site: ClassSite,
  note: NoteTarget & { readonly testDigest: string },
): Promise<boolean> {
  return note.test !== "" && (await findTestDigest(site, note)) !== note.testDigest;
}
