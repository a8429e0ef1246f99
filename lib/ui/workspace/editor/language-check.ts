/** TypeScript's library describes JavaScript in general. This check adds what is different in a lab. */
import { explainMissingFeature } from "@/lib/contract/language/newer-features";
import {
  explainUnavailable,
  notAvailable,
  unavailableNames,
} from "@/lib/contract/language/unavailable";
import type { Locale } from "@/lib/i18n/locales";
import { timerNames } from "@/lib/contract/language/timers";
import type { Diagnostic } from "./typescript/service";

interface Definition {
  readonly fileName: string;
  readonly containerName?: string;
}

export interface CheckedFile {
  readonly text: string;
  /** Where the name at an offset is declared. A word in a comment or a string has no definition. */
  definitionsAt(offset: number): Promise<readonly Definition[] | undefined>;
}

/** The codes of "Cannot find name" and "Property does not exist", with their various advice. */
const unknownName = new Set([2304, 2339, 2552, 2580, 2583, 2584, 2591, 2867, 2868]);

/** For an import of a module of Node's, TypeScript advises installing its types. */
const importAdvice = {
  en: `Import only the lab's own files and "@reconcile/api".`,
  zh: "只能导入本实验的文件和“@reconcile/api”。",
};

const lastWord = (path: string): string => /([\w$]*)\W*$/.exec(path)?.[1] ?? "";

/**
 * Explains the names that TypeScript does not know because labs lack them, and marks those that it
 * knows although they would fail.
 * @param missing the newer features that this browser lacks. The server has them, so they are warnings.
 */
export async function checkLanguage(
  file: CheckedFile,
  diagnostics: readonly Diagnostic[],
  missing: readonly string[],
  locale: Locale,
  hasTimers = false,
): Promise<Diagnostic[]> {
  const explained = diagnostics.map((diagnostic) => {
    const { code, start = 0, length = 0 } = diagnostic;
    if (!unknownName.has(code)) return diagnostic;
    // The text before a property's name, with its dot, such as "Math." or ").".
    const owner = /(?:\w+|[)\]?!\s])\.$/.exec(file.text.slice(Math.max(0, start - 20), start))?.[0];
    if (code === 2339 && !owner) return diagnostic;
    const name = file.text.slice(start, start + length);
    const why =
      code === 2591 && /^["']/.test(name)
        ? notAvailable(name.slice(1, -1), importAdvice)
        : explainUnavailable((owner ?? "") + name);
    return why ? { ...diagnostic, messageText: why[locale] } : diagnostic;
  });
  const suspects = new Set([...unavailableNames, ...missing].map(lastWord));
  const marked = [...file.text.matchAll(/[\w$]+/g)]
    .filter(([word]) => suspects.has(word))
    .map(async ({ 0: word, index: start }): Promise<Diagnostic[]> => {
      const paths = await builtInPaths(file, word, start);
      if (hasTimers && paths.some((path) => timerNames.includes(path))) return [];
      const error = paths.map(explainUnavailable).find(Boolean);
      const feature = paths.find((path) => missing.includes(path));
      const why = error ?? (feature && explainMissingFeature(feature));
      if (!why) return [];
      const place = { start, length: word.length };
      // In TypeScript's DiagnosticCategory, 1 is an error and 0 is a warning.
      return [{ ...place, code: 0, category: error ? 1 : 0, messageText: why[locale] }];
    });
  return [...explained, ...(await Promise.all(marked)).flat()];
}

/** The names that our tables could have for a word, if it is a use of a built-in. */
async function builtInPaths(file: CheckedFile, word: string, start: number): Promise<string[]> {
  const before = file.text.slice(Math.max(0, start - 20), start);
  const after = file.text.slice(start + word.length, start + word.length + 20);
  // Testing for a global does not throw.
  if (/\btypeof\s+$/.test(before)) return [];
  const [definition] = (await file.definitionsAt(start)) ?? [];
  if (!definition?.fileName.endsWith(".d.ts")) return [];
  // `new Date(x)` is fine. Only `new Date()` without an argument reads the clock.
  if (word === "Date" && /\bnew\s+$/.test(before))
    return /^\s*\(\s*[^\s)]|^\(\s*$/.test(after) ? [] : ["new Date()"];
  if (word === "Date" || word === "Function") return /^\s*\(/.test(after) ? [`${word}()`] : [];
  const container = (definition.containerName ?? "").replace(/^(__)?global\.?/, "");
  if (container === "") return [word];
  // TypeScript's interfaces have names such as "ReadonlyArray" and "ArrayConstructor" for Array.
  const owner = container.replace(/^Readonly|\B(Constructor|Object)$/, "");
  return [`${owner}.${word}`, `${owner}.prototype.${word}`];
}
