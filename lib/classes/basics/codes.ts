/** The codes with which people join a class or start an exam. */
import { randomInt } from "node:crypto";

/** Leaves out 0, O, 1, I and L, which are easy to confuse when a code is read from a projector. */
const alphabet = "23456789ABCDEFGHJKMNPQRSTUVWXYZ";

const randomCode = (length: number) =>
  Array.from({ length }, () => alphabet[randomInt(alphabet.length)]).join("");

/** A code with one character for each byte. */
export const codeFrom = (bytes: Uint8Array): string =>
  Array.from(bytes, (byte) => alphabet[byte % alphabet.length]).join("");

export const newClassCode = () => randomCode(10);
export const newInviteCode = () => randomCode(24);

/** Accepts a code as people enter it: lowercase, full-width, with dashes, or as the whole link. */
export function normalizeCode(typed: string): string {
  const code = typed.normalize("NFKC").split("code=").at(-1)?.split("&")[0] ?? "";
  return code.toUpperCase().replace(/[^0-9A-Z]/g, "");
}

export const formatCode = (code: string) => `${code.slice(0, 5)}-${code.slice(5)}`;
