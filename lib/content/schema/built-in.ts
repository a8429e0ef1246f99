/**
 * The ids of the built-in course, which `npm run record-course` writes from course.yaml. They are
 * not read from that file directly, because an instructor's checkout may differ: an entry that it
 * has left out is no typo, and one that it has added need not follow our rules.
 */
import recorded from "./built-in.json" with { type: "json" };

/** The labs of each lesson of each module. */
export const builtInModules: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> =
  recorded.modules;

export const builtInTracks: readonly string[] = recorded.tracks;

export const builtInTerms: readonly string[] = recorded.terms;

/** The labs whose demonstration runs the student's code, so that a track can end with it. */
export const builtInDemonstrations: readonly string[] = recorded.demonstrations;

/** `path` is the lesson's folder below content/. */
export const builtInLessons: ReadonlyMap<string, { path: string; labs: readonly string[] }> =
  new Map(
    Object.entries(builtInModules).flatMap(([module, lessons]) =>
      Object.entries(lessons).map(([id, labs]) => [id, { path: `${module}/${id}`, labs }] as const),
    ),
  );

export const builtInLabs: ReadonlySet<string> = new Set(
  [...builtInLessons.values()].flatMap(({ labs }) => labs),
);

/** The section that explains how to create a kind cluster. Replayed commands link to it. */
export const kindSetupLink = "lesson:why-kubernetes#kind";
