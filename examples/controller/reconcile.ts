import {
  deepEqual,
  isControlledBy,
  isNotFound,
  newControllerRef,
  type ConfigMap,
  type ResourceInterface,
} from "@reconcile/api";
import { pageKind, type Page } from "./page";

/** All pages share this ConfigMap, so the garbage collector cannot remove a page's entry. */
export const contentsName = "table-of-contents";
/** Keeps a deleted page until its entry has been removed. */
const finalizer = "example.com/table-of-contents";
/** A page's own ConfigMap has the page's name, followed by this. */
export const suffix = "-page";

export interface Context {
  readonly pages: ResourceInterface<Page>;
  readonly configMaps: ResourceInterface<ConfigMap>;
  /** Cached objects may be stale. They are shared, so never modify them. */
  cachedPage(name: string): Page | undefined;
  cachedConfigMap(name: string): ConfigMap | undefined;
}

/** Makes the cluster match one page. It may be interrupted after any request, and is retried if it throws. */
export async function reconcile(context: Context, name: string): Promise<void> {
  let page = context.cachedPage(name);
  if (!page) return;
  const finalizers = page.metadata?.finalizers ?? [];

  if (page.metadata?.deletionTimestamp) {
    if (!finalizers.includes(finalizer)) return;
    // Don't ask the cache whether there is an entry: it may not have seen our last write.
    await setEntry(context, name, null);
    const others = finalizers.filter((other) => other !== finalizer);
    await setFinalizers(context, page, others);
    return;
  }

  // The finalizer comes first, so that an entry never exists without it.
  if (!finalizers.includes(finalizer))
    page = await setFinalizers(context, page, [...finalizers, finalizer]);
  if (context.cachedConfigMap(contentsName)?.data?.[name] !== page.spec.title)
    await setEntry(context, name, page.spec.title);
  const problem = await syncConfigMap(context, page, name + suffix);

  const status = {
    observedGeneration: page.metadata?.generation,
    ready: problem === undefined,
    message: problem ?? `Published in the ConfigMap ${name + suffix}`,
  };
  if (!deepEqual(page.status, status)) await context.pages.updateStatus({ ...page, status });
}

/** @returns the reason, if the page cannot be published */
async function syncConfigMap(
  { configMaps, cachedConfigMap }: Context,
  page: Page,
  name: string,
): Promise<string | undefined> {
  const data = { "page.md": `# ${page.spec.title}\n\n${page.spec.text ?? ""}` };
  const existing = cachedConfigMap(name);
  if (!existing) {
    // With this reference, the garbage collector deletes the ConfigMap after the page.
    const ownerReferences = [newControllerRef(page, pageKind)];
    await configMaps.create(newConfigMap({ name, ownerReferences }, data));
  } else if (!isControlledBy(existing, page)) {
    return `The ConfigMap ${name} exists, and does not belong to this page`;
  } else if (!deepEqual(existing.data, data)) {
    await configMaps.update({ ...existing, data });
  }
  return undefined;
}

/** A merge patch leaves the other pages' entries alone. `null` removes the entry. */
async function setEntry({ configMaps }: Context, name: string, title: string | null) {
  try {
    await configMaps.patch(contentsName, "application/merge-patch+json", {
      data: { [name]: title },
    });
  } catch (error) {
    if (!isNotFound(error)) throw error;
    if (title !== null)
      await configMaps.create(newConfigMap({ name: contentsName }, { [name]: title }));
  }
}

/** The update carries the page's resourceVersion, so it fails with a conflict if `page` is stale. */
function setFinalizers({ pages }: Context, page: Page, finalizers: string[]): Promise<Page> {
  return pages.update({ ...page, metadata: { ...page.metadata, finalizers } });
}

function newConfigMap(metadata: ConfigMap["metadata"], data: ConfigMap["data"]): ConfigMap {
  return { apiVersion: "v1", kind: "ConfigMap", metadata, data };
}
