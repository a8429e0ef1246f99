import {
  deepCopy,
  deepEqual,
  fieldInvalid,
  fieldRequired,
  isAlreadyExists,
  isConflict,
  isNotFound,
  newBadRequest,
  newConflict,
  newInvalid,
  newNotFound,
  optimisticLockErrorMsg,
} from "@reconcile/api";
import type {
  AdmissionAttributes,
  AdmissionOperation,
  CreateOptions,
  DeleteOptions,
  FieldError,
  GetOptions,
  KubernetesObject,
  List,
  ListOptions,
  PatchOptions,
  PatchType,
  RESTStorage,
  Storage,
  StorageContext,
  UpdateOptions,
  Watch,
} from "@reconcile/api";
import type { Admission } from "./admission";
import { applyPatch } from "./apply-patch";
import { isDeleted, markedForDeletion } from "./deletion";
import { newUid, randomSuffix, type IdentitySource } from "./identity";
import { metadataProblems, metadataUpdateProblems, withGivenOf, withoutGiven } from "./object-meta";
import { apiVersionOf, prefixOf, type ResourceStrategy, type WithSpec } from "./strategy";
import { timestamp } from "./timestamp";

/** A generated name that is taken is generated anew so often (registry/generic/registry/store.go). */
const maxNameGenerations = 8;
/** A generated name has at most 63 characters, with its suffix. */
const maxNamePrefix = 58;
/** A patch that says nothing of a version is applied again to the newer object so often (handlers/patch.go). */
const maxPatchRetries = 5;

/** What the handler of a request may add to a create, an update or a patch. */
export interface WriteContext extends StorageContext {
  /**
   * Parses the request's object again, for a retry. A caller that provides this gives its object to
   * the registry, which then changes it without copying it first.
   */
  readonly reparse?: () => KubernetesObject;
  /** Checks and normalizes the result of an update or a patch, before defaults. */
  readonly decode?: <T extends KubernetesObject>(object: T, current: T) => T;
  /** Records who has set which fields, after defaults and before admission. */
  readonly manageFields?: <T extends KubernetesObject>(object: T, current: T | undefined) => T;
}

/**
 * What every resource does alike: names and identity, defaults, admission, validation, optimistic concurrency, graceful deletion and finalizers.
 * After k8s.io/apiserver/pkg/registry/generic/registry/store.go.
 */
export class RegistryStore<T extends WithSpec> implements RESTStorage<T> {
  readonly #storage: Storage<T>;
  readonly #strategy: ResourceStrategy<T>;
  readonly #admission: Admission;
  readonly #identity: IdentitySource;
  /** `""`, or the sub-resource that this is a view of. */
  readonly #subresource: string;

  constructor(
    storage: Storage<T>,
    strategy: ResourceStrategy<T>,
    admission: Admission,
    identity: IdentitySource,
    subresource = "",
  ) {
    this.#storage = storage;
    this.#strategy = strategy;
    this.#admission = admission;
    this.#identity = identity;
    this.#subresource = subresource;
  }

  get(context: StorageContext, name: string, { resourceVersion }: GetOptions = {}): Promise<T> {
    return this.#storage.get(
      this.#key(context, name),
      resourceVersion === undefined ? {} : { resourceVersion },
    );
  }

  async list(context: StorageContext, options: ListOptions): Promise<List<T>> {
    return {
      kind: `${this.#strategy.kind.kind}List`,
      apiVersion: apiVersionOf(this.#strategy),
      ...(await this.#storage.getList(this.#prefix(context), options)),
    };
  }

  watch(context: StorageContext, options: ListOptions): Promise<Watch<T>> {
    return this.#storage.watch(this.#prefix(context), options);
  }

  /** Mutating plugins see what the client has sent, with defaults; name, uid and time are given behind them, and validating plugins see those as well. */
  async create(context: WriteContext, sent: T, options: CreateOptions): Promise<T> {
    const decoded = this.#decoded(context, context.reparse ? sent : deepCopy(sent));
    const attributes = this.#attributes(
      "CREATE",
      context,
      context.manageFields?.(decoded, undefined) ?? decoded,
      undefined,
      options,
    );
    await this.#admit(attributes);
    const wanted = attributes.object as T;
    const generated = !wanted.metadata?.name && wanted.metadata?.generateName;
    for (let attempt = 1; ; attempt++) {
      const object = this.#newObject(
        context.reparse && !generated ? { ...wanted } : deepCopy(wanted),
      );
      attributes.object = object;
      this.#mustBeValid(
        object,
        this.#strategy.validate?.(object),
        this.#strategy.validateCreate?.(object),
      );
      await this.#admission.validate(attributes);
      try {
        return isDryRun(options)
          ? object
          : await this.#storage.create(this.#key(context, object.metadata?.name ?? ""), object);
      } catch (error) {
        if (!generated || !isAlreadyExists(error) || attempt === maxNameGenerations) throw error;
      }
    }
  }

  async update(
    context: WriteContext,
    name: string,
    sent: T,
    options: UpdateOptions,
  ): Promise<{ object: T; created: boolean }> {
    if (sent.metadata?.name !== undefined) mustBeNamed(sent, name);
    if (
      this.#strategy.allowCreateOnUpdate &&
      !sent.metadata?.resourceVersion &&
      (await this.get(context, name).then(() => false, isNotFound))
    ) {
      return {
        object: await this.create(
          context,
          { ...sent, metadata: { ...sent.metadata, name } },
          options,
        ),
        created: true,
      };
    }
    if (this.#strategy.allowUnconditionalUpdate === false && !sent.metadata?.resourceVersion) {
      this.#mustBeValid({ ...sent, metadata: { ...sent.metadata, name } }, [
        fieldInvalid("metadata.resourceVersion", 0, "must be specified for an update"),
      ]);
    }
    const { reparse } = context;
    let attempts = 0;
    const changed = reparse
      ? () => (attempts++ === 0 ? sent : (reparse() as T))
      : () => deepCopy(sent);
    return { object: await this.#change(context, name, changed, options), created: false };
  }

  async patch(
    context: StorageContext,
    name: string,
    type: PatchType,
    patch: unknown,
    options: PatchOptions,
  ): Promise<T> {
    const namesVersion =
      type !== "application/json-patch+json" &&
      (patch as KubernetesObject).metadata?.resourceVersion !== undefined;
    for (let attempt = 1; ; attempt++) {
      try {
        return await this.#change(
          context,
          name,
          (current) => mustBeNamed(applyPatch(current, type, patch, this.#strategy.resource), name),
          options,
        );
      } catch (error) {
        if (namesVersion || !isConflict(error) || attempt > maxPatchRetries) throw error;
      }
    }
  }

  async delete(context: StorageContext, name: string, options: DeleteOptions): Promise<T> {
    const key = this.#key(context, name);
    const preconditions =
      options.preconditions === undefined ? {} : { preconditions: options.preconditions };
    const stored = await this.#storage.get(key);
    // Both passes, though there is nothing to change: plugins refuse in either (registry/rest/delete.go, AdmissionToValidateObjectDeleteFunc).
    const attributes = this.#attributes("DELETE", context, undefined, stored, options);
    await this.#admission.admit(attributes);
    await this.#admission.validate(attributes);
    const marked = (object: T): T =>
      markedForDeletion(object, this.#strategy, options, this.#identity.clock.now());
    if (isDryRun(options)) return marked(stored);
    if (isDeleted(marked(stored), this.#strategy)) return this.#storage.delete(key, preconditions);
    const held = await this.#storage.guaranteedUpdate(key, marked, preconditions);
    return isDeleted(held, this.#strategy) ? this.#storage.delete(key) : held;
  }

  async deleteCollection(
    context: StorageContext,
    options: DeleteOptions,
    listOptions: ListOptions,
  ): Promise<List<T>> {
    const found = await this.list(context, listOptions);
    for (const { metadata } of found.items) {
      await this.delete(
        { ...context, namespace: metadata?.namespace ?? "" },
        metadata?.name ?? "",
        options,
      ).catch((error: unknown) => {
        // Somebody else was faster, and wanted the same.
        if (!isNotFound(error)) throw error;
      });
    }
    return found;
  }

  /** Changes a stored object, by an update or a patch; removes it if that was the last thing that held it. */
  async #change(
    context: WriteContext,
    name: string,
    changed: (current: T) => T,
    options: UpdateOptions,
  ): Promise<T> {
    const key = this.#key(context, name);
    let dry: T | undefined;
    const updated = await this.#storage.guaranteedUpdate(key, async (current) => {
      let object = changed(current);
      object = context.decode?.(object, current) ?? object;
      this.#mustBeMeant(object, current);
      this.#prepareForUpdate(object, current);
      object = context.manageFields?.(object, current) ?? object;
      const attributes = this.#attributes("UPDATE", context, object, current, options);
      await this.#admit(attributes);
      const admitted = attributes.object as T;
      this.#mustBeValid(
        admitted,
        metadataUpdateProblems(admitted, current),
        this.#strategy.validate?.(admitted),
        this.#strategy.validateUpdate?.(admitted, current),
      );
      await this.#admission.validate(attributes);
      if (!isDryRun(options)) return admitted;
      dry = admitted;
      return current;
    });
    if (dry !== undefined) return dry;
    return isDeleted(updated, this.#strategy) ? this.#storage.delete(key) : updated;
  }

  /** What a client has sent, as an object of this resource: without what only the server gives, with what it may leave out. */
  #decoded(context: StorageContext, object: T): T {
    const { namespaced } = this.#strategy;
    const { namespace = context.namespace } = object.metadata ?? {};
    if (namespaced && namespace !== context.namespace) {
      throw newBadRequest(
        `the namespace of the provided object does not match the namespace sent on the request`,
      );
    }
    this.#setType(object);
    object.metadata = { ...withoutGiven(object.metadata ?? {}), ...(namespaced && { namespace }) };
    this.#strategy.applyDefaults?.(object);
    return object;
  }

  /** Gives it its identity. */
  #newObject(object: T): T {
    const { name, generateName } = object.metadata ?? {};
    const named =
      name ||
      (generateName
        ? `${generateName.slice(0, maxNamePrefix)}${randomSuffix(this.#identity.random)}`
        : "");
    if (named === "" && !this.#strategy.validateMetadata) {
      this.#mustBeValid(object, [
        fieldRequired("metadata.name", "name or generateName is required"),
      ]);
    }
    object.metadata = {
      ...object.metadata,
      name: named,
      uid: newUid(this.#identity.random),
      creationTimestamp: timestamp(this.#identity.clock.now()),
    };
    this.#strategy.prepareForCreate?.(object);
    if (this.#desiredState(object) !== undefined) object.metadata.generation = 1;
    return object;
  }

  /** The version and the uid that a client names say which object it has seen. */
  #mustBeMeant(
    { metadata: { resourceVersion, uid } = {} }: T,
    { metadata: current = {} }: T,
  ): void {
    const conflict = (why: string) => newConflict(this.#strategy.resource, current.name ?? "", why);
    if (resourceVersion && resourceVersion !== current.resourceVersion)
      throw conflict(optimisticLockErrorMsg);
    if (uid !== undefined && uid !== current.uid) {
      throw conflict(
        `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${current.uid ?? ""}`,
      );
    }
  }

  #prepareForUpdate(object: T, current: T): void {
    this.#setType(object);
    object.metadata = withGivenOf(object.metadata ?? {}, current.metadata ?? {});
    this.#strategy.prepareForUpdate?.(object, current);
    this.#strategy.applyDefaults?.(object);
    if (!deepEqual(this.#desiredState(object), this.#desiredState(current)))
      object.metadata.generation = (current.metadata?.generation ?? 0) + 1;
  }

  #desiredState(object: T): unknown {
    return this.#strategy.desiredState === undefined
      ? object.spec
      : this.#strategy.desiredState(object);
  }

  async #admit(attributes: AdmissionAttributes): Promise<void> {
    await this.#admission.admit(attributes);
    // Defaults of what a plugin has added.
    this.#strategy.applyDefaults?.(attributes.object as T);
  }

  #mustBeValid(object: T, ...found: readonly (readonly FieldError[] | undefined)[]): void {
    const { validateMetadata = metadataProblems } = this.#strategy;
    const errors = validateMetadata(object).slice();
    for (let i = 0; i < found.length; i++) if (found[i]?.length) errors.push(...(found[i] ?? []));
    if (errors.length > 0)
      throw newInvalid(this.#strategy.kind, object.metadata?.name ?? "", errors);
  }

  #attributes(
    operation: AdmissionOperation,
    { namespace, user, warnings = [] }: StorageContext,
    object: T | undefined,
    oldObject: T | undefined,
    options: object,
  ): AdmissionAttributes {
    const { kind, version, resource } = this.#strategy;
    const name = (object ?? oldObject)?.metadata?.name ?? "";
    return {
      operation,
      object,
      oldObject,
      userInfo: user,
      subresource: this.#subresource,
      dryRun: isDryRun(options),
      warnings,
      // A request about a namespace names it as its namespace, too.
      namespace: resource.group === "" && resource.resource === "namespaces" ? name : namespace,
      kind: { ...kind, version },
      resource: { ...resource, version },
      name,
    };
  }

  #setType(object: T): void {
    object.apiVersion = apiVersionOf(this.#strategy);
    object.kind = this.#strategy.kind.kind;
  }

  #prefix({ namespace }: StorageContext): string {
    const { resource, namespaced } = this.#strategy;
    return `${prefixOf(resource)}${namespaced && namespace !== "" ? `${namespace}/` : ""}`;
  }

  #key(context: StorageContext, name: string): string {
    if (name === "" || name.includes("/")) throw newNotFound(this.#strategy.resource, name);
    return `${this.#prefix(context)}${name}`;
  }
}

function isDryRun(options: { readonly dryRun?: readonly string[] }): boolean {
  return options.dryRun?.includes("All") ?? false;
}

function mustBeNamed<T extends KubernetesObject>(object: T, name: string): T {
  const given = object.metadata?.name;
  if (given === name) return object;
  throw newBadRequest(
    given
      ? `the name of the object (${given}) does not match the name on the URL (${name})`
      : `the name of the object (${name} based on URL) was undeterminable: name must be provided`,
  );
}
