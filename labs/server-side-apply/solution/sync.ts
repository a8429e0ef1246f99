import type { KubernetesObject } from "@reconcile/api";
import {
  appLabel,
  fieldManager,
  idOf,
  ignoreNotFound,
  pruneAnnotation,
  type Api,
  type App,
} from "./gitops";

/**
 * Makes the cluster match one revision of an app. The label and the inventory follow Flux's
 * kustomize-controller. The inventory grows before the applies, as that of kubectl's ApplySet does.
 */
export async function sync(app: App, api: Api): Promise<void> {
  const wanted = new Set(app.manifests.map(idOf));
  const known = await api.readInventory();
  // Record the objects before applying them. Otherwise, a crash could leave an object that is not
  // in the inventory, and it would never be pruned.
  await api.writeInventory([...new Set([...known, ...wanted])]);
  await applyAll(app, api);
  for (const id of known) if (!wanted.has(id)) await prune(id, app, api);
  await api.writeInventory([...wanted]);
}

/** Tries every manifest, because one that fails may be waiting for a later one, such as its namespace. */
async function applyAll(app: App, api: Api): Promise<void> {
  const errors: unknown[] = [];
  for (const manifest of app.manifests) {
    const labels = { ...manifest.metadata?.labels, [appLabel]: app.name };
    const config: KubernetesObject = { ...manifest, metadata: { ...manifest.metadata, labels } };
    await api.apply(config, { fieldManager, force: true }).catch((error) => errors.push(error));
  }
  if (errors.length > 0) throw errors[0];
}

/**
 * Deletes an object if its live label still names this app and pruning is not disabled. The
 * inventory alone is not proof, because it may be outdated.
 */
async function prune(id: string, app: App, api: Api): Promise<void> {
  const live = await api.get(id).catch(ignoreNotFound);
  const { labels, annotations, resourceVersion } = live?.metadata ?? {};
  if (labels?.[appLabel] !== app.name || annotations?.[pruneAnnotation] === "disabled") return;
  await api.delete(id, { preconditions: { resourceVersion } }).catch(ignoreNotFound);
}
