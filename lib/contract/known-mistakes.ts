import { hashString } from "@/lib/sim/random/mix";
import { thrownWithoutCauses } from "./causes";
import type { Failure } from "./report";
import type { Text } from "./text";

/** The public part of a mutant: how it fails, and its description. Never its code. */
export interface KnownMistake {
  /** The visible test that catches it. */
  readonly test: string;
  /** The {@link fingerprint} of that test's failure. */
  readonly fingerprint: number;
  readonly description: Text;
}

/** Summarizes a failure without its positions, which differ between two programs with the same bug. */
export function fingerprint(failure: Failure): number {
  const { code, expected, actual } = failure;
  // The explanation of an exception depends on its stack, which the build does not record.
  const message = code === "threw" ? undefined : failure.message?.en;
  const thrown = thrownWithoutCauses(failure);
  return hashString(JSON.stringify([code, message, expected, actual, thrown]), 0);
}

/** The mistakes that make this test fail in exactly this way. */
export function matchingMistakes(
  known: readonly KnownMistake[],
  test: string,
  failure: Failure,
): Text[] {
  const found = fingerprint(failure);
  return known
    .filter((mistake) => mistake.test === test && mistake.fingerprint === found)
    .map(({ description }) => description);
}
