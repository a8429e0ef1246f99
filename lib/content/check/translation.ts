import { errorAt, warningAt, type ContentIssue } from "./issue";
import { comparePredictions } from "./predictions";
import type { LessonDocument } from "../read/lesson-document";
import type { TranslationState } from "../types";

/**
 * Maps the id of each heading of a translation to that of its counterpart in the source. Generated ids
 * differ between languages, so such headings are paired by position if both texts have equally many.
 */
export function counterpartsOf(
  source: LessonDocument,
  translation: LessonDocument,
): Map<string, string> {
  const [theirs, ours] = [source.outline.headings, translation.outline.headings];
  return new Map(
    ours.flatMap(({ id, isGenerated }, index) => {
      const other = theirs.length === ours.length ? theirs[index] : undefined;
      if (other && (isGenerated || other.isGenerated)) return [[id, other.id] as const];
      return theirs.some((heading) => heading.id === id) ? [[id, id] as const] : [];
    }),
  );
}

/**
 * Compares a translation with its source. The ids that authors wrote must be the source's, in the source's order (a
 * language switch keeps the heading by its id); each translated section stores the hash of its source section.
 */
export function compareTranslation(
  source: LessonDocument,
  translation: LessonDocument,
): { state: TranslationState; issues: readonly ContentIssue[] } {
  const issues: ContentIssue[] = comparePredictions(source, translation);
  const { file, frontMatter } = translation;
  const counterparts = counterpartsOf(source, translation);
  const [theirs, ours] = [source.outline.headings, translation.outline.headings];
  const isByPosition = [...theirs, ...ours].some(({ isGenerated }) => isGenerated);
  const own = new Set(counterparts.values());
  const order = theirs.map(({ id }) => id).filter((id) => own.has(id));

  if (isByPosition && theirs.length !== ours.length) {
    const message = `this text has ${ours.length} headings and folds, and ${source.file} has ${theirs.length}, so their sections cannot be paired. Make them agree, or give each heading the same {#id} in both`;
    issues.push(warningAt("translation-order", file, 1, message));
  }
  (isByPosition ? [] : ours).forEach((heading, index) => {
    const original = theirs.find(({ id }) => id === heading.id);
    if (!original) {
      issues.push(
        errorAt(
          "translation-order",
          file,
          heading.line,
          `heading "${heading.id}" does not exist in ${source.file}`,
        ),
      );
    } else if (original.level !== heading.level || original.isFold !== heading.isFold) {
      issues.push(
        errorAt(
          "translation-order",
          file,
          heading.line,
          `heading "${heading.id}" must be ${original.isFold ? "a <Fold>" : `level ${original.level}`}, as in ${source.file}`,
        ),
      );
    } else if (order[index] !== heading.id && order.length === ours.length) {
      issues.push(
        errorAt(
          "translation-order",
          file,
          heading.line,
          `heading "${heading.id}" is out of order: ${source.file} has "${order[index]}" here`,
        ),
      );
    }
  });

  const missing = isByPosition ? [] : theirs.filter(({ id }) => !own.has(id));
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

  const stamped = frontMatter.translated !== undefined;
  // Stamps are optional for a lesson that does not say when it was last checked.
  const isTracked = stamped || frontMatter.updated !== undefined;
  if (isTracked && !stamped)
    issues.push(
      warningAt(
        "translation-unstamped",
        file,
        1,
        `this translation has no stamps, so readers are told that it may be out of date. Compare it with ${source.file}, then run npm run stamp-translation -- <lesson>`,
      ),
    );

  const absent = new Set(missing.map(({ id }) => id));
  const stale = Object.entries(isTracked ? source.stamps : {})
    .filter(([id, hash]) => !absent.has(id) && frontMatter.translated?.[id] !== hash)
    .map(([id]) => id);
  for (const id of stamped ? stale : []) {
    const line = ours.find((heading) => counterparts.get(heading.id) === id)?.line ?? 1;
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
