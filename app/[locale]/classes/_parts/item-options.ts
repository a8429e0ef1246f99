/** The work that the dialog "Assign work" offers. */
import { type Catalog, listAssignableItems } from "@/lib/classes/model/catalog";
import { labItem, parseItem } from "@/lib/classes/model/item";
import { type StageReference, toStageReference } from "@/lib/contract/split-stages";
import type { Locale } from "@/lib/i18n/locales";
import * as tracks from "@/lib/i18n/messages/tracks";
import type { Option } from "./options";

export interface StageOption extends StageReference {
  readonly title: string;
  /** The starter has its code, so a range that began with it could ask for no work. */
  readonly isGiven?: boolean;
}

export interface ItemOptions {
  /** Grouped by kind, and then in the course's order. Stages are chosen after their lab. */
  readonly options: readonly Option[];
  readonly stagesByLab: Readonly<Record<string, readonly StageOption[]>>;
}

const kinds = ["lab", "break-it", "mission", "lesson"] as const;

export function listItemOptions(catalog: Catalog, locale: Locale): ItemOptions {
  const items = listAssignableItems(catalog);
  const options = kinds.flatMap((kind) => {
    const group = tracks[locale].kinds[kind];
    const ofKind = items.filter(({ id }) => parseItem(id).kind === kind);
    return ofKind.map(({ id, title }) => ({ value: id, label: title[locale], group }));
  });

  const stagesByLab: Record<string, StageOption[]> = {};
  for (const { id, groups } of catalog.labs.values()) {
    if (!catalog.items.has(labItem(id))) continue;
    stagesByLab[id] = groups.map((stage) => ({
      ...toStageReference(stage),
      title: stage.title[locale],
      ...(stage.isGiven && { isGiven: true }),
    }));
  }
  return { options, stagesByLab };
}
