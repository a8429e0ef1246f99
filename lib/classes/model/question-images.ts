/** Adds the course's images to the texts of a stored question or solution. */
import type { QuestionText } from "@/lib/contract/rich-text";
import type { Scope } from "./access";

/**
 * Copies a value, and attaches to each of its formatted texts the images that the text shows. A
 * stored text refers to an image by a hash of its content. So if the course replaces an image for a
 * later exam, the new image never appears in a question that was asked earlier.
 * @param source the id of the question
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
    // `digests` are hashes of the author's source text, including hidden comments such as <!--
    // correct -->. They are removed, because a student could hash a guess and compare it.
    return { ...part, digests: undefined, images: Object.fromEntries(shown) };
  }
  return addImages(value) as Value;
}

function isRichText(value: object): value is QuestionText {
  return "rich" in value && Boolean(value.rich);
}
