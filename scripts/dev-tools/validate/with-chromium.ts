import { findChromium } from "../chromium";
import type { Part } from "./parts";

/** Gives Chromium's path to the parts that need it. If there is no Chromium, only they are skipped. */
export function withChromium<P extends Part>(parts: readonly P[]): readonly P[] {
  if (!parts.some((part) => part.needsChromium)) return parts;
  const change = (changes: (part: P) => Partial<Part>): P[] =>
    parts.map((part) => (part.needsChromium ? { ...part, ...changes(part) } : part));
  try {
    const chromium = findChromium();
    return change(({ env }) => ({ env: { ...env, CHROMIUM_PATH: chromium } }));
  } catch (error) {
    return change(() => ({ skipped: (error as Error).message }));
  }
}
