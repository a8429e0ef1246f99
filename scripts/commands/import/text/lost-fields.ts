/** Finds the fields of a note's front matter whose text a lesson does not show. */
import type { Page } from "../source/page";
import { isSettings, textAt } from "../source/settings";

/** Starlight, VitePress and many themes show these above a page. */
const shownField = /^(?:hero|features|banner|subtitle|abstract|objectives|questions|keypoints)$/i;
/** These are for menus and search engines, or are the title. */
const metadataField =
  /title$|label$|parent$|date|^(?:description|keywords|tags|categories|aliases|authors?|head|meta|seo|prev|next|menu|sidebar|cascade|resources|markdown|class\w*|.*(?:_class_name|modified\w*)|created|updated)$/i;
const sentence = /(?:\p{L}+[,:;]? +){3}\p{L}|\p{Script=Han}{8}/u;

export function listTexts(value: unknown): string[] {
  const isNested = Array.isArray(value) || isSettings(value);
  return isNested ? Object.values(value).flatMap(listTexts) : [textAt(value) ?? ""];
}

/** @param body the note's text, after its variables have been filled in */
export function findLostFields({ fields }: Page, body: string): string[] {
  const summary = textAt(fields, "description") ?? textAt(fields, "summary");
  return Object.entries(fields).flatMap(([name, value]) => {
    // MDX reads a field by its name.
    if (metadataField.test(name) || body.includes(`atter.${name}`)) return [];
    const texts = listTexts(value).filter(
      (text) => text && text !== summary && !body.includes(text),
    );
    const isShown = shownField.test(name);
    return texts.some((text) => isShown || sentence.test(text)) ? name : [];
  });
}
