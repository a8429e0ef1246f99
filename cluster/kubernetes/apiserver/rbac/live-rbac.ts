import { isAlreadyExists, metaNamespaceKeyFunc } from "@reconcile/api";
import type {
  Clock,
  ClusterRole,
  ClusterRoleBinding,
  KubernetesObject,
  Log,
  Role,
  RoleBinding,
} from "@reconcile/api";
import type { RBACObjects } from "@/labs/rbac/solution/resolver";
import { bootstrapPolicy } from "./bootstrap-policy";
import type { InformerFactory } from "@/cluster/basics/client/informer-factory";
import { onChange } from "@/cluster/basics/client/on-change";
import type { LoopbackClient } from "../loopback";
import { messageOf } from "@/lib/contract/message-of";

/** How soon the server tries again to store a built-in object, in ms. */
const retryPeriod = 1_000;

/** The objects of one resource. A built-in one counts until it has been stored, so that no component is refused while the server starts. */
class LiveObjects<T extends KubernetesObject> {
  readonly #resource: string;
  readonly #client: LoopbackClient;
  readonly #stored: () => T[];
  readonly #unstored: Map<string, T>;
  #all: readonly T[] | undefined;

  constructor(
    informers: InformerFactory,
    client: LoopbackClient,
    resource: string,
    builtIn: readonly T[],
  ) {
    const informer = informers.for<T>(resource, () => client.listerWatcher(resource));
    this.#resource = resource;
    this.#client = client;
    this.#stored = () => informer.getIndexer().list();
    this.#unstored = new Map(builtIn.map((object) => [metaNamespaceKeyFunc(object), object]));
    onChange(informer, (object) => {
      this.#unstored.delete(metaNamespaceKeyFunc(object));
      this.#all = undefined;
    });
  }

  get all(): readonly T[] {
    return (this.#all ??= [...this.#unstored.values(), ...this.#stored()]);
  }

  async storeBuiltIn(): Promise<void> {
    const create = async (object: T) => {
      const labels = { ...object.metadata?.labels, "kubernetes.io/bootstrapping": "rbac-defaults" };
      await this.#client
        .create(this.#resource, { ...object, metadata: { ...object.metadata, labels } })
        .catch((error: unknown) => {
          if (!isAlreadyExists(error)) throw error;
        });
    };
    await Promise.all([...this.#unstored.values()].map(create));
  }
}

/** The RBAC objects of a cluster as the server's own informers see them now. */
export class LiveRBAC implements RBACObjects {
  readonly #roles: LiveObjects<Role>;
  readonly #clusterRoles: LiveObjects<ClusterRole>;
  readonly #roleBindings: LiveObjects<RoleBinding>;
  readonly #clusterRoleBindings: LiveObjects<ClusterRoleBinding>;

  constructor(informers: InformerFactory, client: LoopbackClient) {
    const live = <T extends KubernetesObject>(resource: string, builtIn: readonly T[]) =>
      new LiveObjects(informers, client, resource, builtIn);
    this.#roles = live("roles", bootstrapPolicy.roles);
    this.#clusterRoles = live("clusterroles", bootstrapPolicy.clusterRoles);
    this.#roleBindings = live("rolebindings", bootstrapPolicy.roleBindings);
    this.#clusterRoleBindings = live("clusterrolebindings", bootstrapPolicy.clusterRoleBindings);
  }

  get roles(): readonly Role[] {
    return this.#roles.all;
  }

  get clusterRoles(): readonly ClusterRole[] {
    return this.#clusterRoles.all;
  }

  get roleBindings(): readonly RoleBinding[] {
    return this.#roleBindings.all;
  }

  get clusterRoleBindings(): readonly ClusterRoleBinding[] {
    return this.#clusterRoleBindings.all;
  }

  /** Creates the built-in roles and bindings that are missing, as upstream does at every start (pkg/registry/rbac/rest). */
  async bootstrap({ clock, log }: { readonly clock: Clock; readonly log: Log }): Promise<void> {
    for (const objects of [this.#clusterRoles, this.#clusterRoleBindings, this.#roles]) {
      for (;;) {
        try {
          await objects.storeBuiltIn();
          break;
        } catch (error) {
          log.warn(`unable to store the built-in RBAC policy: ${messageOf(error)}`);
          await clock.sleep(retryPeriod);
        }
      }
    }
  }
}
