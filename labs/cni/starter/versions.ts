/** The supported versions of the specification, oldest first. */
export const versions: readonly string[] = [
  "0.1.0",
  "0.2.0",
  "0.3.0",
  "0.3.1",
  "0.4.0",
  "1.0.0",
  "1.1.0",
];

/**
 * Whether `version` is at least `other`. Throws if either is not a valid version. "" means 0.1.0.
 */
export function isAtLeast(version: string, other: string): boolean {
  const [left, right] = [parts(version), parts(other)];
  const at = left.findIndex((part, i) => part !== right[i]);
  return at < 0 || left[at]! > right[at]!;
}

function parts(version: string): number[] {
  const texts = (version === "" ? "0.1.0" : version).split(".");
  if (texts.length > 3 || !texts.every((text) => /^[+-]?\d+$/.test(text)))
    throw new Error(`invalid version "${version}"`);
  return [0, 1, 2].map((i) => Number(texts[i] ?? 0));
}
