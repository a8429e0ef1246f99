import {
  fieldInvalid,
  isAlreadyExists,
  isNotFound,
  newInternalError,
  newInvalid,
  subnetContains,
  type AdmissionAttributes,
  type Clock,
  type FieldError,
  type KubernetesObject,
  type Log,
  type RESTStorage,
  type Random,
  type ServedResource,
  type Service,
  type ServiceSpec,
} from "@reconcile/api";
import type { Admission } from "@/labs/world/apiserver/admission";
import { messageOf } from "@/lib/contract/message-of";
import { hasNodePorts } from "./registry/core/service-validation";
import type { IPAddress } from "./registry/networking/ip-address";
import { errorsOf } from "./registry/validation/field";
import { allocateNodePorts, initIPFamilies } from "./service-allocation";

/** `--service-cluster-ip-range` */
export const serviceCIDR = "10.96.0.0/16";

/** The first addresses are left for Services that ask for a specific one, unless all others are taken. */
const reserved = 256;
const size = 2 ** 16 - 2;

/** How often leaked addresses are freed, in ms. */
const repairPeriod = 60_000;

const everywhere = { namespace: "", user: { username: "system:apiserver" } };

type Storage<T extends KubernetesObject> = Required<RESTStorage<T>>;

/**
 * Allocates cluster IPs and node ports (pkg/registry/core/service). Writes to Services run one at a time,
 * so the stored Services say which node ports are taken, and a failed write can give back its address.
 */
export class ServiceAllocator {
  readonly #random: Random;
  #addresses!: Storage<IPAddress>;
  #services!: Storage<Service>;
  #lastWrite: Promise<unknown> = Promise.resolve();
  /** The addresses that the current write has reserved, and the one that it gives up if it succeeds. */
  #reserved: string[] = [];
  #givenUp: string | undefined;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Allocates after mutating admission and before validation, as upstream does. */
  around(admission: Admission): Admission {
    return {
      handles: (operation) => admission.handles(operation),
      validate: (attributes) => admission.validate(attributes),
      admit: (attributes) => {
        const { resource, subresource, object } = attributes;
        const admitted = admission.admit(attributes);
        return resource.resource === "services" && resource.group === "" && !subresource && object
          ? admitted.then(() => this.#allocate(attributes))
          : admitted;
      },
    };
  }

  /** The same resources, with Services giving back the addresses that they don't keep. */
  serve(resources: readonly ServedResource[]): ServedResource[] {
    const storageOf = (name: string) =>
      resources.find(({ resource }) => resource === name)!.storage;
    this.#addresses = storageOf("ipaddresses") as Storage<IPAddress>;
    const services = (this.#services = storageOf("services") as Storage<Service>);
    const storage: Storage<Service> = {
      get: (...args) => services.get(...args),
      list: (...args) => services.list(...args),
      watch: (...args) => services.watch(...args),
      create: (...args) => this.#write(() => services.create(...args)),
      update: (...args) => this.#write(() => services.update(...args)),
      patch: (...args) => this.#write(() => services.patch(...args)),
      delete: async (context, name, options) => {
        const deleted = await services.delete(context, name, options);
        if (!options.dryRun?.length) await this.#release(deleted);
        return deleted;
      },
      deleteCollection: async (context, options, listOptions) => {
        const deleted = await services.deleteCollection(context, options, listOptions);
        if (!options.dryRun?.length) for (const one of deleted.items) await this.#release(one);
        return deleted;
      },
    };
    return resources.map((served) =>
      served.resource === "services" ? { ...served, storage: storage as RESTStorage } : served,
    );
  }

  /** Frees the addresses whose Service doesn't exist, which a crash or a finalizer leaves behind. */
  async repair({ clock, log }: { readonly clock: Clock; readonly log: Log }): Promise<never> {
    for (;;) {
      await clock.sleep(repairPeriod);
      await this.#write(async () => {
        const { items: services } = await this.#services.list(everywhere, {});
        const used = new Set(services.map(({ spec }) => spec?.clusterIP));
        for (const { metadata, spec } of (await this.#addresses.list(everywhere, {})).items) {
          if (spec?.parentRef?.resource === "services" && !used.has(metadata?.name))
            await this.#free(metadata?.name);
        }
      }).catch((error: unknown) =>
        log.warn(`cluster IPs could not be checked: ${messageOf(error)}`),
      );
    }
  }

  #write<T>(write: () => Promise<T>): Promise<T> {
    const done = this.#lastWrite.then(async () => {
      this.#reserved = [];
      this.#givenUp = undefined;
      let result: T;
      try {
        result = await write();
      } catch (error) {
        for (const ip of this.#reserved) await this.#free(ip);
        throw error;
      }
      await this.#free(this.#givenUp);
      return result;
    });
    this.#lastWrite = done.catch(() => {});
    return done;
  }

  async #allocate(attributes: AdmissionAttributes): Promise<void> {
    const { namespace, name, dryRun } = attributes;
    const spec = ((attributes.object as Service).spec ??= {});
    const old = (attributes.oldObject as Service | undefined)?.spec;
    const check = (errors: readonly FieldError[]) => {
      if (errors.length > 0) throw newInvalid({ group: "", kind: "Service" }, name, errors);
    };
    if (spec.clusterIP && !spec.clusterIPs?.length) spec.clusterIPs = [spec.clusterIP];
    if (spec.type === "ExternalName") {
      if (!dryRun) this.#givenUp = old?.clusterIP;
      return;
    }
    check(errorsOf(spec, "spec", (field) => initIPFamilies(field, old)));
    if (!old?.clusterIP && spec.clusterIP !== "None")
      check(await this.#allocateIP(spec, attributes));
    if (!hasNodePorts(spec)) return;
    const others = (await this.#services.list(everywhere, {})).items.filter(
      ({ metadata }) => !old || metadata?.namespace !== namespace || metadata.name !== name,
    );
    check(allocateNodePorts(spec, others, this.#random));
  }

  async #allocateIP(spec: ServiceSpec, attributes: AdmissionAttributes): Promise<FieldError[]> {
    const { clusterIP } = spec;
    if (!clusterIP) {
      spec.clusterIP = this.#reserved[0] ?? (await this.#reserveAny(attributes));
      spec.clusterIPs = [spec.clusterIP];
      return [];
    }
    const refusal = (why: string) => [
      fieldInvalid("spec.clusterIPs", [clusterIP], `failed to allocate IP ${clusterIP}: ${why}`),
    ];
    if (!subnetContains(serviceCIDR, clusterIP))
      return refusal("the provided network does not match the current range");
    return (await this.#reserve(clusterIP, attributes))
      ? []
      : refusal("provided IP is already allocated");
  }

  /** Starts at a random address, and tries the next while one is taken. */
  async #reserveAny(attributes: AdmissionAttributes): Promise<string> {
    const start = this.#random.int(0, size - reserved - 1);
    for (let i = 0; i < size; i++) {
      const number = ((reserved + start + i) % size) + 1;
      const ip = `10.96.${number >> 8}.${number & 255}`;
      if (await this.#reserve(ip, attributes)) return ip;
    }
    throw newInternalError("failed to allocate a serviceIP: range is full");
  }

  /** False if another Service has it. A write that conflicts is admitted again, and keeps its reservation. */
  async #reserve(ip: string, { namespace, name, dryRun }: AdmissionAttributes): Promise<boolean> {
    if (dryRun || this.#reserved.includes(ip)) return true;
    const parentRef = { resource: "services", namespace, name };
    try {
      await this.#addresses.create(everywhere, { metadata: { name: ip }, spec: { parentRef } }, {});
      this.#reserved.push(ip);
      return true;
    } catch (error) {
      if (isAlreadyExists(error)) return false;
      throw error;
    }
  }

  /** A Service that a finalizer holds keeps its address, which `repair` frees later. */
  async #release({ metadata, spec }: Service): Promise<void> {
    if (!metadata?.finalizers?.length) await this.#free(spec?.clusterIP);
  }

  async #free(ip: string | undefined): Promise<void> {
    try {
      if (ip && ip !== "None") await this.#addresses.delete(everywhere, ip, {});
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
  }
}
