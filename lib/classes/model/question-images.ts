/** Adds the course's images to the texts of a stored question or solution. */
import type { QuestionText } from "@/lib/contract/rich-text";
import type { Scope } from "./access";

/**
 * Copies a value, and gives each of its texts only the images that it shows. A draw names an image
 * by its digest, so a later exam's image never appears in an earlier paper.
 * @param value plain data, such as a question or a solution
 */
export async function withImages<Value extends object>(
  { examContent }: Pick<Scope, "examContent">,
  source: string,
  value: Value,
): Promise<Value> {
  const available = Object.entries((await examContent?.images?.(source)) ?? {});
  function addImages(part: unknown): unknown {
    if (Array.isArray(part)) return part.map(addImages);
    if (typeof part !== "object" || part === null) return part;
    if (!isRichText(part))
      return Object.fromEntries(Object.entries(part).map(([key, each]) => [key, addImages(each)]));
    const text = JSON.stringify(part.rich);
    const shown = available.filter(([address]) => text.includes(address));
    // With a digest, a student could confirm a guess at a comment such as <!-- correct -->.
    return { ...part, digests: undefined, images: Object.fromEntries(shown) };
  }
  return addImages(value) as Value;
}

function isRichText(value: object): value is QuestionText {
  return "rich" in value && Boolean(value.rich);
}
