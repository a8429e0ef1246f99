// Versions and ranges, following Masterminds/semver. Its rules for prereleases differ from npm's.
import { compare } from "./go";

export interface Version {
  readonly major: bigint;
  readonly minor: bigint;
  readonly patch: bigint;
  readonly prerelease: string;
  readonly metadata: string;
}

const identifiers = "[0-9A-Za-z-]+(?:\\.[0-9A-Za-z-]+)*";
const suffix = `(?:-(${identifiers}))?(?:\\+(${identifiers}))?`;
const versionPattern = new RegExp(`^v?(\\d+)(?:\\.(\\d+))?(?:\\.(\\d+))?${suffix}$`);

export function parseVersion(text: string, { strict = false } = {}): Version {
  const [matched, major = 0, minor = 0, patch = 0, prerelease = "", metadata = ""] =
    versionPattern.exec(text) ?? [];
  const version = {
    major: BigInt(major),
    minor: BigInt(minor),
    patch: BigInt(patch),
    prerelease,
    metadata,
  };
  const overflows = (version.major | version.minor | version.patch) >> 64n > 0n;
  if (
    !matched ||
    overflows ||
    /(^|\.)0\d+(\.|$)/.test(prerelease) ||
    (strict && formatVersion(version) !== text)
  )
    throw new Error(`invalid semantic version "${text}"`);
  return version;
}

export function formatVersion({ major, minor, patch, prerelease, metadata }: Version): string {
  return `${major}.${minor}.${patch}${prerelease && `-${prerelease}`}${metadata && `+${metadata}`}`;
}

function compareNumbers(a: Version, b: Version, count: number): number {
  return (
    [compare(a.major, b.major), compare(a.minor, b.minor), compare(a.patch, b.patch)]
      .slice(0, count)
      .find(Boolean) ?? 0
  );
}

export function compareVersions(a: Version, b: Version): number {
  // Numeric prerelease identifiers sort before alphanumeric ones, and a release sorts after its
  // prereleases.
  const sortKey = ({ prerelease }: Version) =>
    prerelease
      .split(".")
      .map((part) => (/^\d+$/.test(part) ? part.padStart(30, "#") : part))
      .join(" ") || "~";
  return compareNumbers(a, b, 3) || compare(sortKey(a), sortKey(b));
}

interface Comparator {
  readonly operator: string;
  readonly text: string;
  readonly bound: Version;
  /** The number of version components given: 2 for `1.4.x`. */
  readonly given: number;
}

/**
 * Parses a version range into its OR-ed groups of comparators. A version must satisfy every
 * comparator in at least one group.
 */
export function parseConstraint(text: string): Comparator[][] {
  const pattern = new RegExp(
    `^(!=|[<>]=?|=[<>]?|~>?|\\^|)(v?([\\dxX*]+(?:\\.[\\dxX*]+){0,2})${suffix})$`,
  );
  return text.split("||").map((alternative) =>
    alternative
      .replace(/([^\s,]+)\s+-\s+/g, ">=$1 <=")
      .replace(/([<>=~^])\s+/g, "$1")
      .trim()
      .split(/\s*,\s*|\s+/)
      .map((part) => {
        const [matched, operator = "", version = "", numbers = "", prerelease] =
          pattern.exec(part) ?? [];
        if (!matched) throw new Error(`improper constraint: "${text}"`);
        const fixed = numbers.replace(/(^|\.)[xX*](\..*|$)/, "");
        const bound = parseVersion((fixed || "0") + (prerelease ? `-${prerelease}` : ""));
        return { operator, text: version, bound, given: fixed ? fixed.split(".").length : 0 };
      }),
  );
}

function mismatch(
  version: Version,
  { operator, text, bound, given }: Comparator,
): string | undefined {
  const exact = compareVersions(version, bound);
  const rough = given === 1 || given === 2 ? compareNumbers(version, bound, given) : exact;
  const when = (fails: boolean, problem: string, note = "") =>
    fails ? `${problem} "${text}"${note}` : undefined;
  const tooLow = when(exact < 0, "is less than");
  const otherMajor = when(version.major !== bound.major, "does not have same major version as");
  const minorDiffers = given !== 1 && version.minor !== bound.minor;
  switch (operator) {
    case "!=":
      return when(
        rough === 0 && (given !== 2 || version.prerelease === bound.prerelease),
        "is equal to",
      );
    case ">":
      return when(rough <= 0, "is less than or equal to");
    case "<":
      return when(exact >= 0, "is greater than or equal to");
    case ">=":
    case "=>":
      return tooLow;
    case "<=":
    case "=<":
      return when((given === 0 ? compareNumbers(version, bound, 2) : rough) > 0, "is greater than");
    case "^": {
      if (tooLow || otherMajor || bound.major > 0n || given === 1) return tooLow ?? otherMajor;
      const problem = "does not have same minor version as";
      if (bound.minor > 0n || given === 2)
        return when(
          minorDiffers,
          problem,
          ". Expected minor versions to match when constraint major version is 0",
        );
      return (
        when(minorDiffers, problem) ??
        when(
          version.patch !== bound.patch,
          "does not equal",
          ". Expect version and constraint to equal when major and minor versions are 0",
        )
      );
    }
    default:
      if (given === 3 && !operator.startsWith("~")) return when(exact !== 0, "is not equal to");
      if (given === 0 || (given === 3 && bound.major + bound.minor + bound.patch === 0n))
        return tooLow;
      return (
        tooLow ?? otherMajor ?? when(minorDiffers, "does not have same major and minor version as")
      );
  }
}

/** Returns the reasons why the version is outside the range, or an empty list if it is inside. */
export function violations(text: string, constraint: string, includePrerelease = false): string[] {
  const version = parseVersion(text);
  const problems = parseConstraint(constraint || "*").map((comparators) =>
    version.prerelease && !includePrerelease && !comparators.some(({ bound }) => bound.prerelease)
      ? ["is a prerelease version and the constraint is only looking for release versions"]
      : comparators.flatMap((comparator) => mismatch(version, comparator) ?? []),
  );
  if (problems.some((list) => list.length === 0)) return [];
  return problems.flat().map((problem) => `"${formatVersion(version)}" ${problem}`);
}

export function satisfies(version: string, constraint: string): boolean {
  return constraint !== "" && violations(version, constraint).length === 0;
}
