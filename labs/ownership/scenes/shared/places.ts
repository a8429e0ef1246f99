import type { KubernetesObject } from "@reconcile/api";
import type { Item, Tone } from "@/lib/contract/scene";
import { referencesOf, uidOf } from "../../starter/objects";

export const server = { kind: "store", label: { en: "API server", zh: "API Server" } } as const;
export const collector = { kind: "process", label: { en: "Collector", zh: "回收器" } } as const;

/** Objects as the items of one place. An arrow leads from an object's name to its owners. */
export function itemsOf(place: string, objects: readonly KubernetesObject[], tone?: Tone): Item[] {
  return objects.map((object) => {
    const owners = referencesOf(object).map(({ name }) => name);
    const label = [object.metadata?.name, owners.join(", ")].filter(Boolean).join(" → ");
    return { id: `${place} ${uidOf(object)}`, label, tone };
  });
}
