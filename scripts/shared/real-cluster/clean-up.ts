import {
  isForbidden,
  type CustomResourceDefinition,
  type KubernetesObject,
  type List,
} from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Api } from "./api";
import { message } from "./messages";
import { allowedLabel, crdsUrl, findNamespace, isOurs, ownerSelector } from "./ownership";

const rbacUrl = "/apis/rbac.authorization.k8s.io/v1";
const clusterScoped = {
  customresourcedefinitions: crdsUrl,
  clusterrolebindings: `${rbacUrl}/clusterrolebindings`,
  clusterroles: `${rbacUrl}/clusterroles`,
};

/** The objects that the manifest of `--print-rbac` puts into a namespace. The user's own rights may come from them. */
const accountObjects = (namespace: string) => ({
  rolebindings: `${rbacUrl}/namespaces/${namespace}/rolebindings`,
  roles: `${rbacUrl}/namespaces/${namespace}/roles`,
  serviceaccounts: `/api/v1/namespaces/${namespace}/serviceaccounts`,
});

/** Deletes the objects that are labeled as belonging to the namespace, and the namespace itself if we created it. */
export async function cleanUp(
  api: Api,
  namespace: string,
  say: (text: Text) => void,
): Promise<void> {
  const found = await findNamespace(api, namespace);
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
  const ifAllowed = (resource: string, action: () => Promise<void>) =>
    action().catch((error: unknown) => {
      if (!isForbidden(error)) throw error;
      denied.push(resource);
    });

  const isKept = found !== undefined && !isOurs(found, namespace);
  const namespaceUrl = `/api/v1/namespaces/${namespace}`;
  const labeled = { ...clusterScoped, ...(isKept && accountObjects(namespace)) };
  for (const [resource, url] of Object.entries(labeled)) {
    await ifAllowed(resource, async () => {
      const query = new URLSearchParams({ labelSelector: selector });
      const { items } = await api.send<List<KubernetesObject>>("GET", `${url}?${query}`);
      for (const object of items) {
        if (url === crdsUrl) await forceDelete(api, object as CustomResourceDefinition, namespace);
        await remove(resource, url, object);
      }
    });
  }
  // Last, because the user's own ServiceAccount and Role may be in it.
  if (found && !isKept)
    await ifAllowed("namespaces", () => remove("namespaces", "/api/v1/namespaces", found));

  if (denied.length > 0) {
    const isInside = denied.some((resource) => resource in accountObjects(namespace));
    const scope = isInside ? `${selector} -n ${namespace}` : selector;
    say(message("leftToAdmin", { resources: denied.join(","), selector: scope }));
  } else if (!found && deleted === 0) say(message("nothingToDelete", { namespace }));

  if (!isKept) return;
  // While anything is left, the label lets an administrator run clean-up again.
  const patch = { metadata: { labels: { [allowedLabel]: null } } };
  if (denied.length === 0) {
    await ifAllowed("namespaces", () =>
      api.send("PATCH", namespaceUrl, patch, "application/merge-patch+json"),
    );
  }
  const outcome = denied.length === 0 ? "labelRemoved" : "labelLeft";
  say(message(outcome, { namespace, label: allowedLabel }));
  say(message("namespaceKept", { namespace }));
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
