import type { SourceServices } from "@/cluster/ui/source/services";
import { applyChanges } from "@/lib/contract/source-changes";
import type { CompiledFor } from "@/lib/grader/compile";
import type { Locale } from "@/lib/i18n/locales";
import { fetchBorrowed } from "../[lab]/borrowed.client";
import { solutionsOf } from "../[lab]/solutions.client";
import type { ClusterUrls } from "./services.client";

export async function fetchEntries<T>(urls: ClusterUrls, file: string): Promise<Record<string, T>> {
  return (await (await fetch(`${urls.assets}/${file}`)).json()) as Record<string, T>;
}

export async function entryOf<T>(urls: ClusterUrls, file: string, key: string): Promise<T> {
  const entry = (await fetchEntries<T>(urls, file))[key];
  if (entry === undefined) throw new Error(`${file} has no "${key}"`);
  return entry;
}

/** The site's policy on references applies to these URLs. */
export interface PartUrls {
  readonly solution: string;
  readonly borrowed?: string | undefined;
}

/** See {@link SourceServices.load}. */
export async function loadPart(
  urls: ClusterUrls,
  part: PartUrls,
  locale: Locale,
  lab: string,
  bugs: readonly string[],
): ReturnType<SourceServices["load"]> {
  const [reference, { starter }, borrowed] = await Promise.all([
    solutionsOf(part.solution, locale).fetch(),
    entryOf<CompiledFor>(urls, "labs.json", lab),
    part.borrowed ? fetchBorrowed(part.borrowed) : {},
  ]);
  if (!reference) throw new Error(`The reference of ${lab} could not be fetched`);
  if ("refusal" in reference) return reference;
  if (reference.leftOut) return { refusal: reference.leftOut[locale] };
  const bug = bugs.find((one) => one.startsWith(`${lab}/`));
  const changes = bug ? reference.bugs?.[bug] : [];
  if (!changes) throw new Error(`The reference of ${lab} has no bug "${bug}"`);
  const faulty = applyChanges(reference.files, changes);

  return { editable: { ...reference.files, ...faulty }, given: { ...starter, ...borrowed } };
}
