import type { SourceServices } from "@/cluster/ui/source/services";
import { applyChanges, type SourceChange } from "@/lib/contract/source-changes";
import type { CompiledFor } from "@/lib/grader/compile";
import type { Locale } from "@/lib/i18n/locales";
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

/** See {@link SourceServices.load}. @param referenceUrl the site's policy on references applies to it */
export async function loadPart(
  urls: ClusterUrls,
  referenceUrl: string,
  locale: Locale,
  lab: string,
  bugs: readonly string[],
): ReturnType<SourceServices["load"]> {
  const [reference, { starter }] = await Promise.all([
    solutionsOf(referenceUrl, locale).fetch(),
    entryOf<CompiledFor>(urls, "labs.json", lab),
  ]);
  if (!reference) throw new Error(`The reference of ${lab} could not be fetched`);
  if ("refusal" in reference) return reference;
  if (reference.leftOut) return { refusal: reference.leftOut[locale] };
  const bug = bugs.find((one) => one.startsWith(`${lab}/`));
  const changes = bug ? await entryOf<SourceChange[]>(urls, "bugs.json", bug) : [];
  const faulty = applyChanges(reference.files, changes);

  return { editable: { ...reference.files, ...faulty }, given: starter };
}
