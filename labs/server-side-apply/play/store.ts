import { deepCopy, deepEqual, newConflict, newNotFound } from "@reconcile/api";
import type { DeleteOptions, Json } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { idOf } from "../starter/gitops";
import type { ApplyRequest, FieldType, Managed, Owners } from "../starter/managed";
import type { Changes } from "../starter/object_type";
import { fieldType, readable, valuesOf, type Manifest } from "./objects";

/** The ownership decisions, which are the student's or the reference's. */
export interface Decisions {
  readonly owners: { recordUpdate(owners: Owners, manager: string, changes: Changes): Owners };
  readonly apply: { apply(type: FieldType, live: Managed, request: ApplyRequest): Managed };
}

interface Entry {
  readonly object: Manifest;
  readonly owners: Owners;
  readonly uid: string;
  readonly resourceVersion: string;
}

/** One value of an object, with its owners. */
export type Row = { path: string; value: string; owners: string[] };

/** A new value each time, so that code which modifies it cannot affect another object or test. */
const nothing = (): Managed => ({ object: {}, owners: new Map() });
const objects = { group: "", resource: "objects" };

/** The conflicts in a `ConflictError`. Any other error is thrown again. */
export function conflictsIn(error: unknown): Record<string, string[]> {
  // The student's modules have their own copy of the class.
  if (error instanceof Error && "conflicts" in error) return readable(error.conflicts as Owners);
  throw error;
}

/** The objects of an API server whose field manager is made of `decisions`. */
export class Store {
  onWrite: () => void = () => {};
  readonly #decisions: Decisions;
  readonly #entries = new Map<string, Entry>();
  #version = 0;

  constructor(decisions: Decisions) {
    this.#decisions = decisions;
  }

  ids(): string[] {
    return [...this.#entries.keys()].sort();
  }

  /** The stored object without its UID and version. */
  find(id: string): Manifest | undefined {
    return this.#entries.get(id)?.object;
  }

  get(id: string): Manifest {
    const { object, uid, resourceVersion } = this.#entry(id);
    return { ...object, metadata: { ...object.metadata, uid, resourceVersion } };
  }

  owners(id: string): Owners {
    return this.#entry(id).owners;
  }

  apply(manager: string, config: Manifest, force = false): void {
    const { object, owners } = this.#entries.get(idOf(config)) ?? nothing();
    const live = frozen({ object, owners });
    const request = frozen({ manager, config, force });
    this.#save(idOf(config), this.#decisions.apply.apply(fieldType, live, request));
  }

  /** Creates or replaces an object. */
  put(manager: string, object: Manifest): void {
    const live = this.#entries.get(idOf(object)) ?? nothing();
    const changes = fieldType.compare(live.object, object);
    const owners = this.#decisions.owners.recordUpdate(live.owners, manager, changes);
    this.#save(idOf(object), { object, owners });
  }

  /** Reads an object, edits it and writes it back. */
  edit(manager: string, id: string, change: (object: Required<Manifest>) => unknown): void {
    const object = deepCopy(this.#entry(id).object);
    change(object as Required<Manifest>);
    this.put(manager, object);
  }

  delete(id: string, { preconditions }: DeleteOptions = {}): void {
    const entry = this.#entry(id);
    for (const key of ["uid", "resourceVersion"] as const) {
      if ((preconditions?.[key] ?? entry[key]) !== entry[key])
        throw newConflict(objects, id, `the ${key} in the precondition does not match`);
    }
    this.#entries.delete(id);
    this.onWrite();
  }

  rows(id: string): Row[] {
    const { object, owners } = this.#entry(id);
    const claims = Object.entries(readable(owners));
    return [...valuesOf(object)].map(([path, value]) => ({
      path,
      value,
      owners: claims.flatMap(([name, paths]) => (paths.includes(path) ? [name] : [])).sort(),
    }));
  }

  /** The state for the trace viewer. */
  show(): { objects: Json } {
    return { objects: this.ids().map((id) => ({ id, fields: this.rows(id) })) };
  }

  #entry(id: string): Entry {
    const entry = this.#entries.get(id);
    if (!entry) throw newNotFound(objects, id);
    return entry;
  }

  #save(id: string, { object: written, owners }: Managed): void {
    const old = this.#entries.get(id);
    let object: Manifest = written;
    // A default is filled in after the field manager has run, so nobody owns it.
    if (object.kind === "WebApp" && object.spec?.replicas === undefined)
      object = { ...object, spec: { ...object.spec, replicas: 1 } };
    const isSame = old && deepEqual(old.object, object);
    const resourceVersion = isSame ? old.resourceVersion : String(++this.#version);
    const uid = old?.uid ?? `uid-${resourceVersion}`;
    this.#entries.set(id, { object, owners, uid, resourceVersion });
    this.onWrite();
  }
}
