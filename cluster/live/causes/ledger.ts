import type { KubernetesObject } from "@reconcile/api";
import type { ApiTarget, TrackedObject, Version } from "./facts";

export interface LedgerLimits {
  readonly versions: number;
  readonly characters: number;
}

/** About 25 MB. Each existing object also keeps its first and its current version. */
const defaultLimits: LedgerLimits = { versions: 8_000, characters: 16_000_000 };

type Named = Omit<ApiTarget, "subresource">;

const pathOf = ({ resource, namespace, name }: Named): string =>
  `${resource}/${namespace && `${namespace}/`}${name}`;

export const latestOf = ({ versions }: TrackedObject): Version => versions.at(-1)!;

export const exists = (object: TrackedObject): boolean => latestOf(object).text !== undefined;

/** The object's version at a revision. Undefined before its creation, and where versions have been dropped. */
export function versionAt({ versions }: TrackedObject, revision: number): Version | undefined {
  const index = versions.findLastIndex((one) => one.revision <= revision);
  const next = versions[index + 1];
  return next && next.follows !== versions[index]?.revision ? undefined : versions[index];
}

/** Undefined for a creation, and if that version has been dropped. */
export const previousOf = ({ tracked, follows }: Version): Version | undefined =>
  tracked.versions.findLast(({ revision }) => revision === follows);

const holderOf = (lease: string | undefined) => /"holderIdentity":"[^"]*"/.exec(lease ?? "")?.[0];

/** The versions of all objects, in the order in which etcd stored them. When it is full, it drops the oldest. */
export class Ledger {
  /** The latest revision that etcd has committed. */
  revision = 0;
  /** From this revision on, the state of every object is known. */
  horizon = 0;
  readonly #limits: LedgerLimits;
  readonly #byRevision = new Map<number, Version>();
  /** Of the objects that have had a path, the latest. */
  readonly #byPath = new Map<string, TrackedObject>();
  readonly #byUid = new Map<string, TrackedObject>();
  /** The versions that may be dropped, in the order in which they were replaced. */
  readonly #replaced = new Set<Version>();
  #characters = 0;

  constructor(limits = defaultLimits) {
    this.#limits = limits;
  }

  get size(): number {
    return this.#byRevision.size;
  }

  /** @param path below /registry @param text undefined for a removal */
  add(revision: number, time: number, path: string, text: string | undefined): void {
    if (path.startsWith("events/")) return;
    const lastAtPath = this.#byPath.get(path);
    const previous = lastAtPath && exists(lastAtPath) ? latestOf(lastAtPath) : undefined;
    // A Lease's renewals are not kept. Only a change of its holder is.
    const isRenewal =
      previous &&
      lastAtPath?.kind === "Lease" &&
      text !== undefined &&
      holderOf(previous.text) === holderOf(text);
    const tracked = previous?.tracked ?? (text === undefined ? undefined : this.#track(path, text));
    if (!tracked || isRenewal) return;
    const version = {
      tracked,
      revision,
      time,
      text,
      follows: previous?.revision ?? 0,
      requests: [],
    };
    tracked.versions.push(version);
    this.#byRevision.set(revision, version);
    if (previous && previous.follows !== 0) this.#retire(previous);
    if (text === undefined) for (const one of [tracked.versions[0]!, version]) this.#retire(one);
    for (const oldest of this.#replaced) {
      const { versions, characters } = this.#limits;
      if (this.#replaced.size <= versions && this.#characters <= characters) break;
      this.#drop(oldest);
    }
  }

  version(revision: number | string | undefined): Version | undefined {
    return this.#byRevision.get(Number(revision));
  }

  /** The object that has this name, or had it last. */
  find(named: Named): TrackedObject | undefined {
    return this.#byPath.get(pathOf(named));
  }

  withUid(uid: string | undefined): TrackedObject | undefined {
    return this.#byUid.get(uid ?? "");
  }

  /** It includes removed objects. */
  all(): TrackedObject[] {
    return [...this.#byUid.values()];
  }

  #track(path: string, text: string): TrackedObject {
    const { kind = "", metadata = {} } = JSON.parse(text) as KubernetesObject;
    const { name = "", namespace = "", uid = path } = metadata;
    const resource = path.split("/").slice(0, namespace ? -2 : -1);
    const tracked = { resource: resource.join("/"), namespace, name, kind, uid, versions: [] };
    this.#byPath.set(path, tracked);
    this.#byUid.set(uid, tracked);
    return tracked;
  }

  #retire(version: Version): void {
    this.#replaced.add(version);
    this.#characters += version.text?.length ?? 0;
  }

  #drop(version: Version): void {
    const { tracked } = version;
    const next = tracked.versions[tracked.versions.indexOf(version) + 1] ?? version;
    this.horizon = Math.max(this.horizon, next.revision);
    this.#replaced.delete(version);
    this.#byRevision.delete(version.revision);
    this.#characters -= version.text?.length ?? 0;
    if (tracked.versions.length > 1)
      return void tracked.versions.splice(tracked.versions.indexOf(version), 1);
    this.#byUid.delete(tracked.uid);
    if (this.find(tracked) === tracked) this.#byPath.delete(pathOf(tracked));
  }
}
