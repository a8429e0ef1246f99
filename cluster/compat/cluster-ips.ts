// Courses for release 0.3 assemble API servers with this module.
// The cluster uses ../apiserver/service-allocator.ts, which also needs admission.
import {
  fieldInvalid,
  isAlreadyExists,
  isNotFound,
  newInternalError,
  newInvalid,
  subnetContains,
  type Clock,
  type CreateOptions,
  type KubernetesObject,
  type Log,
  type RESTStorage,
  type Random,
  type ServedResource,
  type Service,
  type StorageContext,
} from "@reconcile/api";
import { timeOf } from "@/labs/world/apiserver/timestamp";

/** `--service-cluster-ip-range` */
export const serviceCIDR = "10.96.0.0/16";

/** The first addresses are left for Services that ask for a specific one, unless all others are taken. */
const reserved = 256;
const size = 2 ** 16 - 2;

/** How often leaked addresses are freed, and their minimum age, in ms. */
const repairPeriod = 60_000;

const service = { group: "", kind: "Service" };
const everywhere = { namespace: "", user: { username: "system:apiserver" } };

/** An allocated address. The address is its name, so etcd keeps it unique. */
interface IPAddress extends KubernetesObject {
  spec?: { parentRef: { resource: string; namespace: string; name: string } };
}

type Storage<T extends KubernetesObject> = Required<RESTStorage<T>>;

/** The cluster IPs of a server (pkg/registry/core/service/ipallocator). */
export class ClusterIPs {
  readonly #addresses: Storage<IPAddress>;
  readonly #services: Storage<Service>;
  readonly #random: Random;

  constructor(resources: readonly ServedResource[], random: Random) {
    const storageOf = (name: string) =>
      resources.find(({ resource }) => resource === name)!.storage;
    this.#addresses = storageOf("ipaddresses") as Storage<IPAddress>;
    this.#services = storageOf("services") as Storage<Service>;
    this.#random = random;
  }

  /** The same resources; a Service gets its address when it is created, and gives it back when it is deleted (pkg/registry/core/service/storage). */
  serve(resources: readonly ServedResource[]): ServedResource[] {
    const services = this.#services;
    const storage: Storage<Service> = {
      get: (...args) => services.get(...args),
      list: (...args) => services.list(...args),
      watch: (...args) => services.watch(...args),
      update: (...args) => services.update(...args),
      patch: (...args) => services.patch(...args),
      create: (...args) => this.#create(...args),
      delete: async (...args) => {
        const deleted = await services.delete(...args);
        await this.#release(deleted);
        return deleted;
      },
      deleteCollection: async (...args) => {
        const deleted = await services.deleteCollection(...args);
        for (const one of deleted.items) await this.#release(one);
        return deleted;
      },
    };
    return resources.map((served) =>
      served.resource === "services" ? { ...served, storage: storage as RESTStorage } : served,
    );
  }

  /** Frees what a crash has left behind: addresses whose Service is not there (pkg/registry/core/service/ipallocator/controller/repairip.go). */
  async repair({ clock, log }: { readonly clock: Clock; readonly log: Log }): Promise<never> {
    for (;;) {
      await clock.sleep(repairPeriod);
      try {
        const { items: services } = await this.#services.list(everywhere, {});
        const used = new Set(services.map(({ spec }) => spec?.clusterIP));
        for (const { metadata } of (await this.#addresses.list(everywhere, {})).items) {
          const age = clock.now() - timeOf(metadata?.creationTimestamp ?? "");
          if (!used.has(metadata?.name) && age > repairPeriod) await this.#free(metadata?.name);
        }
      } catch (error) {
        log.warn(`cluster IPs could not be checked: ${(error as Error).message}`);
      }
    }
  }

  async #create(context: StorageContext, sent: Service, options: CreateOptions): Promise<Service> {
    const { type, clusterIP } = sent.spec ?? {};
    if (type === "ExternalName" || clusterIP === "None" || options.dryRun?.includes("All"))
      return this.#services.create(context, sent, options);
    const ip = clusterIP
      ? await this.#take(clusterIP, context, sent)
      : await this.#any(context, sent);
    const spec = { ...sent.spec, clusterIP: ip, clusterIPs: [ip] };
    try {
      return await this.#services.create(context, { ...sent, spec }, options);
    } catch (error) {
      await this.#free(ip);
      throw error;
    }
  }

  async #take(ip: string, context: StorageContext, sent: Service): Promise<string> {
    const refuse = (why: string) =>
      newInvalid(service, sent.metadata?.name ?? "", [
        fieldInvalid("spec.clusterIPs", [ip], `failed to allocate IP ${ip}: ${why}`),
      ]);
    if (!subnetContains(serviceCIDR, ip))
      throw refuse(`the provided IP (${ip}) is not in the valid range: ${serviceCIDR}`);
    if (!(await this.#reserve(ip, context, sent))) throw refuse("provided IP is already allocated");
    return ip;
  }

  /** Starts anywhere, and goes on to the next address while one is taken. */
  async #any(context: StorageContext, sent: Service): Promise<string> {
    const start = this.#random.int(0, size - reserved - 1);
    for (let i = 0; i < size; i++) {
      const number = ((reserved + start + i) % size) + 1;
      const ip = `10.96.${number >> 8}.${number & 255}`;
      if (await this.#reserve(ip, context, sent)) return ip;
    }
    throw newInternalError("failed to allocate a serviceIP: range is full");
  }

  /** Returns false if the address is taken. */
  async #reserve(
    ip: string,
    { namespace }: StorageContext,
    { metadata }: Service,
  ): Promise<boolean> {
    const parentRef = { resource: "services", namespace, name: metadata?.name ?? "" };
    try {
      await this.#addresses.create(everywhere, { metadata: { name: ip }, spec: { parentRef } }, {});
      return true;
    } catch (error) {
      if (isAlreadyExists(error)) return false;
      throw error;
    }
  }

  /** A Service that a finalizer holds still has its address; it is found by `repair` later. */
  async #release({ metadata, spec }: Service): Promise<void> {
    if (metadata?.finalizers?.length) return;
    if (spec?.clusterIP && spec.clusterIP !== "None") await this.#free(spec.clusterIP);
  }

  async #free(ip = ""): Promise<void> {
    try {
      await this.#addresses.delete(everywhere, ip, {});
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}
