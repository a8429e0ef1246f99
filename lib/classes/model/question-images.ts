import type { Question, Solution } from "@/lib/contract/generated-question";
import type { QuestionText } from "@/lib/contract/rich-text";
import type { Scope } from "./access";

/**
 * Parses a draw's question or solution, and gives each text only the images that it shows. A draw
 * names an image by its digest, so a later exam's image never appears in an earlier paper.
 */
export async function parseWithImages<T extends Question | Solution>(
  { examContent }: Pick<Scope, "examContent">,
  source: string,
  json: string,
): Promise<T> {
  const available = Object.entries((await examContent?.images?.(source)) ?? {});
  return JSON.parse(json, (_key, value: Partial<QuestionText> | null) => {
    if (!value?.rich) return value;
    const text = JSON.stringify(value.rich);
    const shown = available.filter(([address]) => text.includes(address));
    // With a digest, a student could confirm a guess at a comment such as <!-- correct -->.
    return { ...value, digests: undefined, images: Object.fromEntries(shown) };
  }) as T;
}
