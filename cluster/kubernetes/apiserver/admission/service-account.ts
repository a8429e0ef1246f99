import type { AdmissionPlugin, Random, ServiceAccount } from "@reconcile/api";
import { randomSuffix } from "@/labs/world/apiserver/identity";
import { ignoreNotFound } from "@/cluster/basics/objects/objects";
import type { LoopbackClient } from "../loopback";
import type { Pod, PodSpec, Volume } from "../registry/pod-spec/types";
import { rootCAConfigMap } from "../service-account/root-ca";
import { forbidden, isFor, type InformerOf } from "./plugin";

const mountPath = "/var/run/secrets/kubernetes.io/serviceaccount";
const volumePrefix = "kube-api-access-";

/** Gives every pod a ServiceAccount, with that account's token and image pull secrets (plugin/pkg/admission/serviceaccount). */
export function serviceAccountAdmission(
  informerOf: InformerOf,
  client: LoopbackClient,
  random: Random,
): AdmissionPlugin {
  const accounts = informerOf<ServiceAccount>("serviceaccounts").getIndexer();

  async function accountOf(namespace: string, name: string): Promise<ServiceAccount | undefined> {
    const cached = accounts.getByKey(`${namespace}/${name}`);
    // A controller is about to create `default`, without any settings. Upstream waits for that.
    if (cached || name === "default") return cached ?? {};
    return client.getIn<ServiceAccount>("serviceaccounts", namespace, name).catch(ignoreNotFound);
  }

  return {
    name: "ServiceAccount",
    handles: (operation) => operation === "CREATE",
    async admit(attributes) {
      const { spec } = attributes.object as Pod;
      if (!isFor(attributes, "pods") || spec === undefined) return;
      const { namespace } = attributes;
      const name = (spec.serviceAccountName ||= "default");
      spec.serviceAccount = name;
      const account = await accountOf(namespace, name);
      if (account === undefined) {
        throw forbidden(
          attributes,
          `error looking up service account ${namespace}/${name}: serviceaccount "${name}" not found`,
        );
      }
      if (spec.automountServiceAccountToken ?? account.automountServiceAccountToken ?? true)
        mountToken(spec, random);
      if (!spec.imagePullSecrets?.length && account.imagePullSecrets?.length)
        spec.imagePullSecrets = account.imagePullSecrets.map((secret) => ({ ...secret }));
    },
  };
}

function mountToken(spec: PodSpec, random: Random): void {
  const lacking = [...(spec.initContainers ?? []), ...(spec.containers ?? [])].filter(
    ({ volumeMounts }) => !volumeMounts?.some((mount) => mount.mountPath === mountPath),
  );
  if (lacking.length === 0) return;
  let name = spec.volumes?.find((volume) => volume.name?.startsWith(volumePrefix))?.name;
  if (name === undefined) {
    name = volumePrefix + randomSuffix(random);
    (spec.volumes ??= []).push(tokenVolume(name));
  }
  for (const container of lacking)
    (container.volumeMounts ??= []).push({ name, readOnly: true, mountPath });
}

function tokenVolume(name: string): Volume {
  const fieldRef = { apiVersion: "v1", fieldPath: "metadata.namespace" };
  return {
    name,
    projected: {
      sources: [
        { serviceAccountToken: { expirationSeconds: 3607, path: "token" } },
        { configMap: { name: rootCAConfigMap, items: [{ key: "ca.crt", path: "ca.crt" }] } },
        { downwardAPI: { items: [{ path: "namespace", fieldRef }] } },
      ],
      defaultMode: 0o644,
    },
  };
}
