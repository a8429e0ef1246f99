/** Creates the namespace and the CRD. They get the owner labels only when we create them, and nothing without those is deleted. */
import { setTimeout as sleep } from "node:timers/promises";
import {
  isAlreadyExists,
  type CustomResourceDefinition,
  type KubernetesObject,
  type Namespace,
} from "@reconcile/api";
import { Refusal } from "../student/messages";
import type { Api } from "./api";
import { message } from "./messages";

export const defaultNamespace = "reconcile-run";

/** The prefix keeps `--print-rbac | kubectl apply` from granting rights in a namespace such as `default`. */
export function chooseNamespace(namespace = defaultNamespace): string {
  if (new RegExp(`^${defaultNamespace}(-[a-z0-9-]{0,39}[a-z0-9])?$`).test(namespace))
    return namespace;
  throw new Refusal(message("badNamespace", { namespace }));
}
export const crdsUrl = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
/** How long a new CRD may take to become established, in ms. */
const establishTimeout = 30_000;

/** Allows us to use a namespace, but not to delete it. */
export const allowedLabel: string = "reconcile-run/allowed";

export function ownerLabels(namespace: string): Record<string, string> {
  return {
    "app.kubernetes.io/managed-by": defaultNamespace,
    "app.kubernetes.io/instance": namespace,
  };
}

export function ownerSelector(namespace: string): string {
  return Object.entries(ownerLabels(namespace))
    .map(([key, value]) => `${key}=${value}`)
    .join(",");
}

export function isOurs({ metadata }: KubernetesObject, namespace: string): boolean {
  return Object.entries(ownerLabels(namespace)).every(
    ([key, value]) => metadata?.labels?.[key] === value,
  );
}

function namespaceObject(name: string, labels: Record<string, string>): Namespace {
  return { apiVersion: "v1", kind: "Namespace", metadata: { name, labels } };
}

/** The namespace for a manifest. It has no owner labels, because `kubectl apply` would also add them to an existing namespace. */
export function allowedNamespace(name: string): Namespace {
  return namespaceObject(name, { [allowedLabel]: "true" });
}

/** Undefined if the namespace does not exist. Rejects unless we created it or are allowed to use it. */
export async function findNamespace(api: Api, namespace: string): Promise<Namespace | undefined> {
  const found = await api.ifFound<Namespace>("GET", `/api/v1/namespaces/${namespace}`);
  if (found && !isOurs(found, namespace) && found.metadata?.labels?.[allowedLabel] !== "true")
    throw new Refusal(message("foreignNamespace", { namespace }));
  return found;
}

export async function ensureNamespace(api: Api, namespace: string): Promise<void> {
  const found = await findNamespace(api, namespace);
  if (found?.metadata?.deletionTimestamp) throw new Refusal(message("terminating", { namespace }));
  if (found) return;
  try {
    await api.send(
      "POST",
      "/api/v1/namespaces",
      namespaceObject(namespace, ownerLabels(namespace)),
    );
  } catch (error) {
    if (!isAlreadyExists(error)) throw error;
    // Probably a second copy that started at the same time.
    await findNamespace(api, namespace);
  }
}

/** Creates or updates the CRD, and waits until the server serves it. */
export async function ensureCrd(
  api: Api,
  crd: CustomResourceDefinition,
  namespace: string,
): Promise<void> {
  const name = crd.metadata?.name ?? "";
  const url = `${crdsUrl}/${name}`;
  const found = await api.ifFound<CustomResourceDefinition>("GET", url);
  if (found && !isOurs(found, namespace)) throw new Refusal(message("foreignCrd", { name }));
  const labels = { ...crd.metadata?.labels, ...ownerLabels(namespace) };
  // Unlike a POST, server-side apply has the name in its URL, so RBAC can limit it to this one CRD.
  let { status } = await api.send<CustomResourceDefinition>(
    "PATCH",
    `${url}?fieldManager=${defaultNamespace}&force=true`,
    {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      metadata: { ...crd.metadata, labels },
      spec: crd.spec,
    },
    "application/apply-patch+yaml",
  );
  const deadline = Date.now() + establishTimeout;
  for (;;) {
    const conditions = status?.conditions ?? [];
    if (conditions.some(({ type, status }) => type === "Established" && status === "True")) return;
    if (Date.now() > deadline) {
      const reason = conditions.map((condition) => condition.message).join("; ");
      throw new Refusal(message("notEstablished", { name, reason }));
    }
    await sleep(100);
    ({ status } = await api.send<CustomResourceDefinition>("GET", url));
  }
}
