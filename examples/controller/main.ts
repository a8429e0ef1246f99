import {
  deletionHandlingMetaNamespaceKeyFunc,
  splitMetaNamespaceKey,
  type ConfigMap,
  type DeletedFinalStateUnknown,
  type KubernetesObject,
  type PolicyRule,
  type ResourceEventHandler,
  type ResourceInterface,
} from "@reconcile/api";
import type { Environment } from "./environment";
import { configMapResource, pageResource, type Page } from "./page";
import { contentsName, reconcile, suffix, type Context } from "./reconcile";

export { crd } from "./page";

/** The controller's rights in its namespace. Other requests are refused, in the tests too. */
export const rules: PolicyRule[] = [
  { apiGroups: ["example.com"], resources: ["pages"], verbs: ["list", "watch", "update"] },
  // Some clusters require pages/finalizers for an owner reference with blockOwnerDeletion.
  {
    apiGroups: ["example.com"],
    resources: ["pages/status", "pages/finalizers"],
    verbs: ["update"],
  },
  {
    apiGroups: [""],
    resources: ["configmaps"],
    verbs: ["list", "watch", "create", "update", "patch"],
  },
];

export async function start(env: Environment): Promise<void> {
  const { client, namespace, clock, log } = env;
  const pages = client.resource(pageResource).namespace(namespace) as ResourceInterface<Page>;
  const configMaps: ResourceInterface<ConfigMap> = client
    .resource(configMapResource)
    .namespace(namespace);
  const pageInformer = env.informer(pages);
  const configMapInformer = env.informer(configMaps);
  const context: Context = {
    pages,
    configMaps,
    cachedPage: (name) => pageInformer.getIndexer().getByKey(`${namespace}/${name}`),
    cachedConfigMap: (name) => configMapInformer.getIndexer().getByKey(`${namespace}/${name}`),
  };

  // The queue holds the names of the pages that need a look.
  const queue = env.workQueue();
  pageInformer.addEventHandler(onAnyChange((name) => queue.add(name)));
  configMapInformer.addEventHandler(
    onAnyChange((name) => {
      if (name.endsWith(suffix)) queue.add(name.slice(0, -suffix.length));
      if (name === contentsName)
        for (const key of pageInformer.getIndexer().listKeys()) queue.add(nameIn(key));
    }),
  );

  async function work(): Promise<void> {
    // Until then, a missing object may just not have been listed yet.
    while (!pageInformer.hasSynced() || !configMapInformer.hasSynced()) await clock.sleep(50);
    for (;;) {
      const { item: name, shutdown } = await queue.get();
      if (shutdown) return;
      try {
        await reconcile(context, name);
        queue.forget(name);
      } catch (error) {
        log.warn(`Will retry ${name}: ${String(error)}`);
        queue.addRateLimited(name);
      } finally {
        queue.done(name);
      }
    }
  }

  await Promise.all([pageInformer.run(), configMapInformer.run(), work()]);
}

const nameIn = (key: string) => splitMetaNamespaceKey(key).name;

function onAnyChange(changed: (name: string) => void): ResourceEventHandler<KubernetesObject> {
  // If the watch missed a deletion, the handler gets a tombstone instead of the object.
  const handle = (object: KubernetesObject | DeletedFinalStateUnknown<KubernetesObject>) =>
    changed(nameIn(deletionHandlingMetaNamespaceKeyFunc(object)));
  return { onAdd: handle, onUpdate: (_old, object) => handle(object), onDelete: handle };
}
