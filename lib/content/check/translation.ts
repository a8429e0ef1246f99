import { warningAt, type ContentIssue } from "../issues/issue";
import { comparePredictions } from "./predictions";
import type { LessonDocument } from "../model/document";
import type { TranslationState } from "../model/types";

/**
 * Maps the id of each heading of a translation to that of its counterpart in the source. Generated ids
 * differ between languages, so such headings are paired by position if both texts have equally many.
 */
export function pairHeadings(
  source: LessonDocument,
  translation: LessonDocument,
): Map<string, string> {
  const sourceHeadings = source.outline.headings;
  const translatedHeadings = translation.outline.headings;
  return new Map(
    translatedHeadings.flatMap(({ id, isGenerated }, index) => {
      const other =
        sourceHeadings.length === translatedHeadings.length ? sourceHeadings[index] : undefined;
      if (other && (isGenerated || other.isGenerated)) return [[id, other.id] as const];
      return sourceHeadings.some((heading) => heading.id === id) ? [[id, id] as const] : [];
    }),
  );
}

/** The ways in which a translation's headings differ from its source's. */
function headingDifferences(source: LessonDocument, translation: LessonDocument): ContentIssue[] {
  const sourceHeadings = source.outline.headings;
  const translatedHeadings = translation.outline.headings;
  const differs = (line: number, message: string) => [
    warningAt("translation-order", translation.file, line, message),
  ];
  if ([...sourceHeadings, ...translatedHeadings].some(({ isGenerated }) => isGenerated)) {
    const message = `this text has ${translatedHeadings.length} headings and folds, and ${source.file} has ${sourceHeadings.length}, so their sections cannot be paired. Make them agree, or give each heading the same {#id} in both`;
    return sourceHeadings.length === translatedHeadings.length ? [] : differs(1, message);
  }
  const order = sourceHeadings
    .map(({ id }) => id)
    .filter((id) => translatedHeadings.some((own) => own.id === id));
  return translatedHeadings.flatMap(({ id, line, level, isFold }, index) => {
    const original = sourceHeadings.find((other) => other.id === id);
    if (!original) return differs(line, `heading "${id}" does not exist in ${source.file}`);
    if (original.level !== level || original.isFold !== isFold) {
      const kind = original.isFold ? "a <Fold>" : `level ${original.level}`;
      return differs(line, `heading "${id}" must be ${kind}, as in ${source.file}`);
    }
    return order[index] !== id && order.length === translatedHeadings.length
      ? differs(line, `heading "${id}" is out of order: ${source.file} has "${order[index]}" here`)
      : [];
  });
}

/**
 * Compares a translation with its source. Their headings need to agree only if the translation is
 * tracked: it then stores the hash of each source section, under that section's id.
 * @param needsStamps whether it is tracked even without them, once it says when it was last checked
 */
export function compareTranslation(
  source: LessonDocument,
  translation: LessonDocument,
  needsStamps = true,
): { state: TranslationState; issues: readonly ContentIssue[] } {
  const issues: ContentIssue[] = comparePredictions(source, translation);
  const { file, frontMatter } = translation;
  const counterparts = pairHeadings(source, translation);
  const sourceHeadings = source.outline.headings;
  const translatedHeadings = translation.outline.headings;
  const stamped = frontMatter.translated !== undefined;
  const isTracked = stamped || (needsStamps && frontMatter.updated !== undefined);
  if (isTracked) issues.push(...headingDifferences(source, translation));

  // Only ids that the two texts share show which sections are missing.
  const sharesIds =
    ![...sourceHeadings, ...translatedHeadings].some(({ isGenerated }) => isGenerated) &&
    (isTracked || counterparts.size === translatedHeadings.length);
  const missing = sharesIds ? sourceHeadings.filter(({ id }) => !counterparts.has(id)) : [];
  for (const heading of missing) {
    issues.push(
      warningAt(
        "translation-missing",
        file,
        1,
        `section "${heading.id}" (${source.file}:${heading.line}) is not translated`,
      ),
    );
  }

  if (isTracked && !stamped) {
    issues.push(
      warningAt(
        "translation-unstamped",
        file,
        1,
        `this translation has no stamps, so readers are told that it may be out of date. Compare it with ${source.file}, then run npm run stamp-translation -- <lesson>`,
      ),
    );
  }

  const missingIds = new Set(missing.map(({ id }) => id));
  const stale = Object.entries(isTracked ? source.stamps : {})
    .filter(([id, hash]) => !missingIds.has(id) && frontMatter.translated?.[id] !== hash)
    .map(([id]) => id);
  for (const id of stamped ? stale : []) {
    const line =
      translatedHeadings.find((heading) => counterparts.get(heading.id) === id)?.line ?? 1;
    issues.push(
      warningAt(
        "translation-stale",
        file,
        line,
        `section "${id}" has changed since it was translated; compare it with ${source.file}, then stamp it (npm run stamp-translation -- <lesson>)`,
      ),
    );
  }
  const renamed = [...counterparts].filter(([id, sourceId]) => id !== sourceId);

  return {
    state: {
      source: source.locale,
      stale,
      ...(renamed.length > 0 && { sourceIds: Object.fromEntries(renamed) }),
      missing: missing.map(({ id, level, text }) => ({ id, level, text })),
    },
    issues,
  };
}
