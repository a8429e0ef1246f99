/** Adds the course's images to the texts of a stored question or solution. */
import type { QuestionText } from "@/lib/contract/rich-text";
import type { JsonReader } from "@/lib/db/json-column";
import type { Scope } from "./access";

/**
 * Reads a draw's question or solution, and gives each text only the images that it shows. A draw
 * names an image by its digest, so a later exam's image never appears in an earlier paper.
 */
export async function readWithImages<Value>(
  { examContent }: Pick<Scope, "examContent">,
  source: string,
  read: JsonReader<Value>,
  json: string,
): Promise<Value> {
  const available = Object.entries((await examContent?.images?.(source)) ?? {});
  return read(json, (_key, value) => {
    if (!isRichText(value)) return value;
    const text = JSON.stringify(value.rich);
    const shown = available.filter(([address]) => text.includes(address));
    // With a digest, a student could confirm a guess at a comment such as <!-- correct -->.
    return { ...value, digests: undefined, images: Object.fromEntries(shown) };
  });
}

function isRichText(value: unknown): value is QuestionText {
  return typeof value === "object" && value !== null && "rich" in value && Boolean(value.rich);
}
