/** Finds the text of the file that a step names, as it was when the step ran. */
import { labOfBug } from "@/lib/contract/mission";
import type { SourceLine } from "@/cluster/tools/why/explanation";
import { publishedPath, referenceOf } from "@/cluster/tools/why/source-files";
import type { Compiled } from "../store/services";
import type { WhySite } from "./site";

/** The code that a run has had in place of the references. */
export interface RunCode {
  readonly files: Compiled["files"];
  /** The mission's bugs, each as `lab/mutant`. */
  readonly bugs: readonly string[];
}

export type SourceText = { readonly text: string } | { readonly refusal: string };

/**
 * - `own`: the page has the student's text
 * - `published`: anyone may read the file
 * - `reference`: loading it counts as viewing the lab's solution, so the student has to agree first
 * - `mistake`: the site does not serve a famous mistake's source
 * - `missing`: there is no such file
 */
export type LocatedSource =
  | { readonly kind: "own"; readonly text: string }
  | { readonly kind: "published" | "reference"; load(site: WhySite): Promise<SourceText> }
  | { readonly kind: "mistake" | "missing" };

/** A step comes from the sandbox, where a student's code can make one up. Its file must not lead to another URL. */
const plainPath = /^(cluster|labs|lib)(\/[\w-]+(\.[\w-]+)*)+$/;

export function locate(
  { file, isOwn, revision, isMutant }: SourceLine,
  code: RunCode,
): LocatedSource {
  if (!plainPath.test(file)) return { kind: "missing" };
  const reference = referenceOf(file);
  if (!reference) {
    return {
      kind: "published",
      load: async (site) => ({ text: await site.loadPublished(publishedPath(file)) }),
    };
  }
  const { lab, name } = reference;
  if (isOwn) {
    const text = code.files[revision ?? lab]?.[name];
    return typeof text === "string" ? { kind: "own", text } : { kind: "missing" };
  }
  const bugs = isMutant ? code.bugs.filter((bug) => labOfBug(bug) === lab) : [];
  if (isMutant && bugs.length === 0) return { kind: "mistake" };
  return {
    kind: "reference",
    async load(site) {
      const part = await site.loadPart(lab, bugs);
      if ("refusal" in part) return part;
      const text = part.editable[name] ?? part.given[name];
      if (typeof text !== "string") throw new Error(`The reference of ${lab} has no ${name}`);
      return { text };
    },
  };
}
