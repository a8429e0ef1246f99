/** A Vitest lab's stages and tests get their ids from their names. */
import { hashString } from "@/lib/sim/random/mix";

export const hashTitle = (title: string): string => (hashString(title, 0) >>> 0).toString(36);

/** Makes a readable id. A hash stands for the words that it cannot hold. */
export function toId(title: string, maxLength: number): string {
  const words = title.toLowerCase().match(/[a-z0-9]+/g) ?? [];
  const id = words.join("-");
  if (id && id.length <= maxLength && /^[ -~]*$/.test(title)) return id;
  return `${id.slice(0, maxLength - 8)}-${hashTitle(title)}`.replace(/^-|-(?=-)/, "");
}

/** A file's name may start with a number, which only sets the order. */
export const dropNumber = (name: string): string => name.replace(/^\d+[-_.](?=.)/, "");

/** @param subject a test file's name without its number and endings */
export const toStageId = (subject: string): string => toId(subject, 32);
