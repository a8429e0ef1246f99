/** Readers can download whatever a text imports. These rules prevent accidents, not attacks. */

/** Patterns for paths, each with the words for what such a file would reveal. */
const secrets: readonly (readonly [RegExp, string])[] = [
  [/(?:^|\/)\.env(?:\.[^/]*)?$/i, "the site's settings"],
  [/^(?:\.\.\/)*data\/|(?:^|\/)secrets\.json$|\.(?:db(?:-wal)?|backup)$/i, "the site's data"],
  [/(?:^|\/)build\/(?:content|labs|grader)\//i, "hidden tests or exam material"],
  [/(?:^|\/)labs\/[^/]+\/(?:.*[/._-])?hidden(?:[/._-]|$)/i, "hidden tests"],
  [/(?:^|\/)labs\/[^/]+\/mutants\.yaml$/i, "parts of a solution"],
  [/\/quiz\.ya?ml$/i, "exam material"],
  [/\/missions\/[^/]+\/(?:mission\.ya?ml|(?:en|zh)\.mdx?)$/i, "a mission's answer"],
];

export const isSolution = (file: string): boolean =>
  /(?:^|\/)labs\/[^/]+\/(?:solution|alternative)\//i.test(file);

export interface SecretRules {
  /** The text that is being bundled. */
  readonly text: string;
  readonly areSolutionsPublic: boolean;
  readonly lessonFolders: readonly string[];
}

/**
 * Names the secret that a file may hold, if there is one.
 * @param file the imported file, from the project's root
 */
export function findSecret(
  file: string,
  { text, areSolutionsPublic, lessonFolders }: SecretRules,
): string | undefined {
  if (isSolution(file) && !areSolutionsPublic)
    return "a withheld solution (all count as withheld, unless course.yaml has `references: always` and REFERENCES does not override it)";
  // A lesson's generators and missions are secret, except from a text inside that same folder.
  const [folder = "", lesson = "", mission] =
    /^(.+)\/(?:generators|missions\/([^/]+))\//.exec(file) ?? [];
  if (lessonFolders.includes(lesson) && !text.startsWith(folder))
    return mission ? "a mission's answer" : "exam material";
  return secrets.find(([pattern]) => pattern.test(file))?.[1];
}
