import type { Item, Tone } from "@/lib/contract/scene";
import { webApp, type Spec } from "../../play/objects";
import { Store } from "../../play/store";
import { apply } from "../../solution/apply";
import { recordUpdate } from "../../solution/owners";
import { idOf } from "../../starter/gitops";

export const server = { kind: "store", label: { en: "API server", zh: "API Server" } } as const;
export const pipeline = {
  kind: "process",
  label: { en: "Pipeline (ci)", zh: "流水线（ci）" },
} as const;

export const web = idOf(webApp({}));

/** A server that runs the reference. */
export const referenceStore = (): Store =>
  new Store({ apply: { apply }, owners: { recordUpdate } });

export const specOf = (store: Store): Spec => store.get(web).spec ?? {};

export function scale(store: Store, replicas: number): void {
  store.edit("hpa", web, ({ spec }) => (spec.replicas = replicas));
}

/** The fields of the WebApp, each with its owners. Only `replicas` gets the tone. */
export function fieldsOf(store: Store, tone?: Tone): Item[] {
  return store.rows(web).map(({ path, value, owners }) => {
    const id = path.replace(".spec.", "");
    const label = (nobody: string) => `${id}: ${value} · ${owners.join(", ") || nobody}`;
    return {
      id,
      label: { en: label("no owner"), zh: label("无主") },
      tone: id === "replicas" ? tone : undefined,
    };
  });
}
