/** A semantic version: major, minor, patch and an optional prerelease, as in `1.36.0-beta.1`. */
export interface Version {
  readonly numbers: readonly [number, number, number];
  readonly prerelease: readonly string[];
}

const zero: Version = { numbers: [0, 0, 0], prerelease: [] };

/** Parses `"1.36.2"` or `"v1.36"`. Returns undefined if the text is not a version. */
export function parseVersion(text = ""): Version | undefined {
  const form = /^v?(\d+)(?:\.(\d+))?(?:\.(\d+))?(?:-([0-9A-Za-z.-]+))?(?:\+[0-9A-Za-z.-]+)?$/;
  const match = form.exec(text.trim());
  if (match === null) return undefined;
  const [, major, minor = "0", patch = "0", prerelease = ""] = match;
  return {
    numbers: [Number(major), Number(minor), Number(patch)],
    prerelease: prerelease === "" ? [] : prerelease.split("."),
  };
}

/**
 * Returns -1 if `a` is older, 1 if `b` is older, and 0 if they are equal. An invalid version counts
 * as 0.0.0.
 */
export function compareVersions(a: string | undefined, b: string | undefined): -1 | 0 | 1 {
  const [left, right] = [parseVersion(a) ?? zero, parseVersion(b) ?? zero];
  for (const [i, number] of left.numbers.entries()) {
    const other = right.numbers[i] ?? 0;
    if (number !== other) return number < other ? -1 : 1;
  }
  return comparePrereleases(left.prerelease, right.prerelease);
}

/** A prerelease sorts before its release, and numeric identifiers sort before alphabetic ones. */
function comparePrereleases(a: readonly string[], b: readonly string[]): -1 | 0 | 1 {
  if (a.length === 0 || b.length === 0) return a.length === b.length ? 0 : a.length > 0 ? -1 : 1;
  for (let i = 0; i < Math.max(a.length, b.length); i++) {
    const [left, right] = [a[i], b[i]];
    if (left === right) continue;
    if (left === undefined) return -1;
    if (right === undefined) return 1;
    const numeric = [left, right].map((part) => /^\d+$/.test(part));
    if (numeric[0] !== numeric[1]) return numeric[0] ? -1 : 1;
    if (numeric[0]) return Number(left) < Number(right) ? -1 : 1;
    return left < right ? -1 : 1;
  }
  return 0;
}
