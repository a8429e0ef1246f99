import type { QuestionGenerator } from "@/lib/contract/generated-question";

/** The number of times that each script has failed to load on this page. */
const failures = new Map<string, number>();

/** @param script a URL, which may be relative to the page */
export async function loadGenerator(script: string): Promise<QuestionGenerator> {
  // import() would resolve a relative URL against this chunk.
  const url = new URL(script, location.href);
  const failed = failures.get(script) ?? 0;
  // A browser remembers a failed import until the page is reloaded, so a retry needs another URL.
  if (failed > 0) url.searchParams.set("retry", String(failed));
  try {
    const module = (await import(/* turbopackIgnore: true */ url.href)) as {
      default: QuestionGenerator;
    };
    return module.default;
  } catch (error) {
    failures.set(script, failed + 1);
    throw error;
  }
}

/** The reason why a class withholds a script, if it does. A failed import does not say why it failed. */
export async function findWithholding(script: string): Promise<"reference" | "exam" | undefined> {
  try {
    const { hold } = (await (await fetch(script)).json()) as { hold?: string };
    if (hold === undefined) return undefined;
    return hold === "exam-running" ? "exam" : "reference";
  } catch {
    return undefined;
  }
}
