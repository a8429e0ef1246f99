/** This bounds the work that a hostile file can cause. */
const maxCandidates = 1_000;

const normalize = (name: string): string => name.toLowerCase().replaceAll(/[#_]/g, "");

/** Whether two names differ by one character, or by the order of two. */
function isTypo(a: string, b: string): boolean {
  const shorter = Math.min(a.length, b.length);
  let prefix = 0;
  while (prefix < shorter && a[prefix] === b[prefix]) prefix++;
  let suffix = 0;
  while (prefix + suffix < shorter && a.at(-1 - suffix) === b.at(-1 - suffix)) suffix++;
  const longer = Math.max(a.length, b.length);
  const differing = longer - prefix - suffix;
  // Short names, such as `get` and `set`, often differ in one character on purpose.
  if (differing === 1) return longer > 3 || (shorter === 2 && longer === 3 && prefix > 0);
  const isSwap = a[prefix] === b[prefix + 1] && b[prefix] === a[prefix + 1];
  return differing === 2 && isSwap;
}

const isAbbreviation = (a: string, b: string): boolean => a.length > 2 && b.startsWith(a);

/**
 * Returns the candidate that is most likely another spelling of the name.
 * @param allowsAbbreviation whether `len` and `length` count as similar
 */
export function findSimilarName(
  name: string,
  candidates: Iterable<string>,
  allowsAbbreviation = false,
): string | undefined {
  const wanted = normalize(name);
  // Spellings of one name differ little in length, and this test is much cheaper than the others.
  const mayBeSimilar = (other: string): boolean =>
    other !== name && (allowsAbbreviation || Math.abs(other.length - name.length) <= 4);
  const others = [...candidates].filter(mayBeSimilar).slice(0, maxCandidates);
  const normalized = others.map(normalize);
  const findBy = (isSimilar: (other: string) => boolean): string | undefined =>
    others[normalized.findIndex(isSimilar)];
  const found = findBy((other) => other === wanted) ?? findBy((other) => isTypo(wanted, other));
  if (found || !allowsAbbreviation) return found;
  return findBy((other) => isAbbreviation(wanted, other) || isAbbreviation(other, wanted));
}
