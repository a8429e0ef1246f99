import type { Clock, Random } from "@reconcile/api";

/** The letters of generated names: no vowels, so that no words arise, and nothing that looks like something else (apimachinery util/rand). */
const letters = "bcdfghjklmnpqrstvwxz2456789";

/** Five characters to append to a `generateName`. */
export function randomSuffix(random: Random): string {
  return randomText(random, letters, 5);
}

/** A version 4 UUID. */
export function newUid(random: Random): string {
  const hex = randomText(random, "0123456789abcdef", 32);
  const variant = random.int(8, 11).toString(16);
  const groups = [hex.slice(0, 8), hex.slice(8, 12), `4${hex.slice(13, 16)}`];
  return [...groups, variant + hex.slice(17, 20), hex.slice(20)].join("-");
}

function randomText(random: Random, alphabet: string, length: number): string {
  const letterCount = alphabet.length;
  let text = "";
  for (let i = 0; i < length; i++) text += alphabet[(random.next() * letterCount) | 0] as string;
  return text;
}

/** What a registry needs to give new objects an identity. */
export interface IdentitySource {
  readonly clock: Clock;
  readonly random: Random;
}
