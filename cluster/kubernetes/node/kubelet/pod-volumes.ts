import type {
  ConfigMapVolumeSource,
  EnvVarSource,
  HostPathVolumeSource,
  Node,
  PersistentVolume,
  Pod,
  Volume,
} from "@reconcile/api";
import type { ClusterClient } from "@/cluster/basics/client/cluster-client";
import type { RecordEvent } from "@/cluster/basics/client/event-recorder";
import { messageOf } from "@/lib/contract/message-of";
import { checkOwner, claimNameOf } from "../../storage/volumes";
import { absolutePath, FileSystem, type Files } from "@/cluster/shell/file-system";
import { downwardValue, readSource } from "./pod-sources";

/** One source of a projected volume. ConfigMap, Secret and downward API volumes have a single one. */
interface Projection {
  configMap?: ConfigMapVolumeSource;
  secret?: ConfigMapVolumeSource;
  downwardAPI?: { items?: (EnvVarSource & { path: string })[] };
  serviceAccountToken?: { path: string; audience?: string; expirationSeconds?: number };
}

type PodVolume = Volume &
  Pick<Projection, "downwardAPI"> & { projected?: { sources?: Projection[] } };

/** Where a volume's contents are: at `path` within `files`. */
export interface VolumeRoot {
  readonly files: Files;
  readonly path: string;
}

/** The files that outlive a kubelet. */
export interface VolumeFiles {
  /** By pod uid, then by volume name. */
  readonly pods: Map<string, Map<string, VolumeRoot>>;
  /** The node's own disk, for hostPath and local volumes. */
  readonly host: Files;
  /** The contents of a volume that every node can reach, as a pod gets them. */
  remote(volume: PersistentVolume, pod: Pod): VolumeRoot;
}

/** Undefined for a volume that the pod itself fills. */
export function projectionsOf(volume: PodVolume): readonly Projection[] | undefined {
  const { configMap, secret, downwardAPI, projected } = volume;
  if (secret) return [{ secret: { ...secret, name: secret.secretName } }];
  if (configMap || downwardAPI) return [{ configMap, downwardAPI }];
  return projected && (projected.sources ?? []);
}

/** Nearly every pod has this volume and few read it, so it is filled only before a command runs. */
const isTokenVolume = ({ name }: Volume) => name.startsWith("kube-api-access-");

/** Connects a node's volumes to their storage, or fills them with the contents of ConfigMaps, Secrets, the downward API and tokens. */
export class PodVolumes {
  readonly #client: ClusterClient;
  readonly #files: VolumeFiles;
  readonly #node: Node;
  readonly #record: RecordEvent;

  constructor(client: ClusterClient, files: VolumeFiles, node: Node, record: RecordEvent) {
    this.#client = client;
    this.#files = files;
    this.#node = node;
    this.#record = record;
  }

  rootOf(pod: Pod, name: string): VolumeRoot {
    const roots = this.#rootsOf(pod);
    if (!roots.has(name)) roots.set(name, { files: new Map(), path: "" });
    return roots.get(name)!;
  }

  /** Gives the pod's volumes that use this claim the files of the claim's PersistentVolume. */
  connectClaim(pod: Pod, claimName: string, persistent: PersistentVolume): void {
    for (const volume of pod.spec?.volumes ?? [])
      if (claimNameOf(pod, volume) === claimName) this.#connect(pod, volume, persistent);
  }

  /** Before a pod starts. Throws if a required source is missing. */
  async mount(pod: Pod): Promise<void> {
    for (const volume of pod.spec?.volumes ?? []) {
      try {
        if (!isTokenVolume(volume)) await this.#sync(pod, volume);
      } catch (error) {
        const message = `MountVolume.SetUp failed for volume "${volume.name}" : ${messageOf(error)}`;
        throw new Error(message, { cause: error });
      }
    }
  }

  /** Brings the volumes up to date. One whose source is gone keeps its files. */
  async refresh(pod: Pod): Promise<void> {
    const volumes = (pod.spec?.volumes ?? []).filter(
      (one) =>
        projectionsOf(one) && !(isTokenVolume(one) && this.rootOf(pod, one.name).files.size > 0),
    );
    await Promise.allSettled(volumes.map((volume) => this.#sync(pod, volume)));
  }

  /** Deletes the volumes of all other pods. */
  keepOnly(pods: readonly Pod[]): void {
    const stored = this.#files.pods;
    const kept = new Set(pods.map(({ metadata }) => metadata?.uid));
    for (const uid of [...stored.keys()]) if (!kept.has(uid)) stored.delete(uid);
  }

  #rootsOf({ metadata: { uid = "" } = {} }: Pod): Map<string, VolumeRoot> {
    const { pods } = this.#files;
    if (!pods.has(uid)) pods.set(uid, new Map());
    return pods.get(uid)!;
  }

  #connect(pod: Pod, { name }: Volume, storage: PersistentVolume): void {
    const { hostPath, local } = storage.spec ?? {};
    const onNode = hostPath ?? (local && { path: local.path, type: "Directory" });
    const root = onNode ? this.#onNode(pod, onNode) : this.#files.remote(storage, pod);
    this.#rootsOf(pod).set(name, root);
  }

  /** A simulated node lacks nearly all files of a real one, so a missing path is created whatever its type. */
  #onNode(pod: Pod, { path: given, type = "" }: HostPathVolumeSource): VolumeRoot {
    const root = { files: this.#files.host, path: absolutePath("", given) };
    const { files, path } = root;
    if (new FileSystem([{ path: "", files, isReadOnly: true }]).exists(path)) return root;
    files.set(/^(Directory|$)/.test(type) ? `${path}/` : path, "");
    if (type && !type.endsWith("OrCreate")) {
      this.#record(
        pod,
        "Warning",
        "NotSimulated",
        `${given} was not on the node, and has been created. Kubernetes would not start the pod without it.`,
      );
    }
    return root;
  }

  async #sync(pod: Pod, volume: Volume): Promise<void> {
    const { name, hostPath, nfs } = volume;
    const claimName = claimNameOf(pod, volume);
    if (hostPath ?? nfs) this.#connect(pod, volume, { spec: { hostPath, nfs } });
    if (claimName) {
      const claim = await this.#client.claims(pod.metadata?.namespace ?? "").get(claimName);
      checkOwner(pod, volume, claim);
      if (!claim.spec?.volumeName) throw new Error(`claim "${claimName}" is not bound`);
    }
    const projections = projectionsOf(volume);
    if (!projections) return;
    const { files } = this.rootOf(pod, name);
    const contents = await Promise.all(projections.map((one) => this.#project(pod, one, files)));
    files.clear();
    for (const [path, text] of contents.flat()) files.set(absolutePath("", path), text);
  }

  async #project(
    pod: Pod,
    { configMap, secret, downwardAPI, serviceAccountToken }: Projection,
    current: Files,
  ): Promise<(readonly [path: string, text: string])[]> {
    if (serviceAccountToken) {
      const { path, audience, expirationSeconds } = serviceAccountToken;
      const token =
        current.get(absolutePath("", path)) ??
        (await this.#client.createToken(pod, {
          audiences: audience ? [audience] : [],
          expirationSeconds,
        }));
      return [[path, token]];
    }
    const source = configMap ?? secret;
    if (!source) {
      return (downwardAPI?.items ?? []).map((item) => [
        item.path,
        downwardValue(item, pod, this.#node),
      ]);
    }
    const values = await readSource(this.#client, pod, secret ? "secret" : "configmap", source);
    if (!source.items?.length) return [...(values ?? [])];
    return source.items.flatMap(({ key, path }) => {
      const value = values?.get(key);
      if (value !== undefined) return [[path, value] as const];
      if (source.optional) return [];
      throw new Error(
        secret
          ? `references non-existent secret key: ${key}`
          : `configmap references non-existent config key: ${key}`,
      );
    });
  }
}
