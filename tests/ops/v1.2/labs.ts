/** The six labs that were recut after release 1.2, as that release had them and as they are now. */
import { workspaceLab } from "@/app/[locale]/labs/[lab]/workspace-lab";
import { type Catalog, createCatalog } from "@/lib/classes/model/catalog";
import type { StepEntry } from "@/lib/content/schema/track";
import type { LabManifest } from "@/lib/contract/lab";
import type { SourceFiles } from "@/lib/contract/report";
import type { DraftText } from "@/lib/contract/work";
import type { Locale } from "@/lib/i18n/locales";
import { createFileStore } from "@/lib/ui/workspace/file-store";
import { readManifest } from "@/scripts/shared/built-labs";
import { fixture } from "../release-files";

/** The sources have only the editable files. */
export interface ReleasedLab {
  readonly stages: readonly string[];
  readonly tests: readonly Pick<LabManifest["tests"][number], "id" | "group" | "hidden">[];
  readonly starter: Readonly<Record<Locale, SourceFiles>>;
  readonly solution: SourceFiles;
  readonly alternative?: SourceFiles;
  /** The instructions and hints, by their paths in the lab's folder. */
  readonly texts: Readonly<Record<string, string>>;
}

export interface ReleasedCourse<Lab = ReleasedLab> {
  readonly labs: Readonly<Record<string, Lab>>;
  readonly tracks: readonly { readonly id: string; readonly steps: readonly StepEntry[] }[];
}

export const releasedCourse: ReleasedCourse = JSON.parse(
  fixture("v1.2", "course.json").toString(),
) as ReleasedCourse;

export interface RecutLab {
  readonly id: string;
  readonly released: ReleasedLab;
  readonly current: LabManifest;
}

export const recutLabs: readonly RecutLab[] = Object.entries(releasedCourse.labs).map(
  ([id, released]) => ({ id, released, current: readManifest(id)! }),
);

export const findRecutLab = (id: string): RecutLab => recutLabs.find((lab) => lab.id === id)!;

/** The ids of the current stages that these stages of 1.2 have become. */
export function partsOf({ current }: RecutLab, stages: readonly string[]): string[] {
  return current.groups.flatMap(({ id, splitFrom }) =>
    stages.includes(splitFrom ?? id) ? id : [],
  );
}

export function currentCatalog(): Catalog {
  const labs = recutLabs.map(({ current }) => current);
  return createCatalog([{ id: "workqueue", title: { en: "Labs", zh: "实验" }, labs }]);
}

/** The files that the workspace shows for a stored draft. */
export function openDraft({ current }: RecutLab, locale: Locale, draft: DraftText): SourceFiles {
  const lab = workspaceLab(current, locale);
  const readonly = new Set(lab.files.flatMap((file) => (file.readonly ? file.path : [])));
  const store = createFileStore(lab.starter, readonly, lab.given, lab);
  store.open(draft);
  return store.get();
}
