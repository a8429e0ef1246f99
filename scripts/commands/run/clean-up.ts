import {
  isForbidden,
  type CustomResourceDefinition,
  type KubernetesObject,
  type List,
} from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Api } from "./api";
import { message } from "./messages";
import { crdsUrl, ownerSelector, ownNamespace } from "./ownership";

const rbacUrl = "/apis/rbac.authorization.k8s.io/v1";
const clusterScoped = {
  customresourcedefinitions: crdsUrl,
  clusterrolebindings: `${rbacUrl}/clusterrolebindings`,
  clusterroles: `${rbacUrl}/clusterroles`,
};

/** Deletes our namespace, and the cluster-scoped objects that are labeled as belonging to it. */
export async function cleanUp(
  api: Api,
  namespace: string,
  say: (text: Text) => void,
): Promise<void> {
  const own = await ownNamespace(api, namespace);
  const selector = ownerSelector(namespace);
  let deleted = 0;
  const remove = async (resource: string, url: string, { metadata }: KubernetesObject) => {
    const preconditions = { uid: metadata?.uid };
    if (!metadata?.deletionTimestamp)
      await api.ifFound("DELETE", `${url}/${metadata?.name}`, { preconditions });
    say(message("deleted", { object: `${resource}/${metadata?.name}` }));
    deleted += 1;
  };

  const denied: string[] = [];
  for (const [resource, url] of Object.entries(clusterScoped)) {
    try {
      const query = new URLSearchParams({ labelSelector: selector });
      const { items } = await api.send<List<KubernetesObject>>("GET", `${url}?${query}`);
      for (const object of items) {
        if (url === crdsUrl) await forceDelete(api, object as CustomResourceDefinition, namespace);
        await remove(resource, url, object);
      }
    } catch (error) {
      if (!isForbidden(error)) throw error;
      denied.push(resource);
    }
  }
  // Last, because the user's own ServiceAccount and Role may be in it.
  if (own) await remove("namespaces", "/api/v1/namespaces", own);
  if (denied.length > 0) say(message("leftToAdmin", { resources: denied.join(","), selector }));
  else if (deleted === 0) say(message("nothingToDelete", { namespace }));
}

/** The controller is no longer running, so its finalizers would block the namespace's deletion forever. */
async function forceDelete(
  api: Api,
  { spec }: CustomResourceDefinition,
  namespace: string,
): Promise<void> {
  const version = spec.versions.find(({ served }) => served)?.name;
  const url = `/apis/${spec.group}/${version}/namespaces/${namespace}/${spec.names.plural}`;
  // Delete first: nothing can add a finalizer to an object that is being deleted.
  await api.ifFound("DELETE", url);
  const remaining = await api.ifFound<List<KubernetesObject>>("GET", url);
  const patch = { metadata: { finalizers: null } };
  for (const { metadata } of remaining?.items ?? [])
    await api.ifFound("PATCH", `${url}/${metadata?.name}`, patch, "application/merge-patch+json");
}
