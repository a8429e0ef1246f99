import { deepEqual, getControllerOf, type KubernetesObject } from "@reconcile/api";
import type { ObjectRef } from "./explanation";
import { parsePath, valueAt, type Path } from "./fields";
import type { Request, TrackedObject, Version } from "@/cluster/live/causes/facts";
import { previousOf, versionAt, type Ledger } from "@/cluster/live/causes/ledger";

/** A version of an object, with its content. */
export interface ObjectSnapshot<T = KubernetesObject> {
  /** The object across all its versions. */
  readonly tracked: TrackedObject;
  readonly version: Version;
  readonly object: T;
}

export const refOf = ({ kind, namespace, name }: TrackedObject): ObjectRef => ({
  kind,
  name,
  ...(namespace && { namespace }),
});

export const pathIn = (field: string | Path): Path =>
  typeof field === "string" ? (parsePath(field) ?? []) : field;

/** Reads the ledger for one question. */
export class Archive {
  readonly ledger: Ledger;
  /** The revision that counts as the present. */
  protected revision = Infinity;
  readonly #namespace: string;
  readonly #parsed = new Map<Version, KubernetesObject | undefined>();

  /** @param namespace that of the question, which names leave out */
  constructor(ledger: Ledger, namespace: string) {
    this.ledger = ledger;
    this.#namespace = namespace;
  }

  /** Such as `pod/web`, or `pod/web -n shop`. */
  label({ kind, name, namespace }: ObjectRef): string {
    const isElsewhere = namespace && namespace !== this.#namespace;
    return `${kind.toLowerCase()}/${name}${isElsewhere ? ` -n ${namespace}` : ""}`;
  }

  /** Undefined for a removal. */
  item<T = KubernetesObject>(version: Version | undefined): ObjectSnapshot<T> | undefined {
    if (version?.text === undefined) return undefined;
    if (!this.#parsed.has(version)) this.#parsed.set(version, JSON.parse(version.text));
    return { tracked: version.tracked, version, object: this.#parsed.get(version) as T };
  }

  read<T = KubernetesObject>(revision: number | string | undefined): ObjectSnapshot<T> | undefined {
    return this.item(this.ledger.version(revision));
  }

  /** @param revision the present, unless given */
  at<T = KubernetesObject>(
    tracked: TrackedObject | undefined,
    revision = this.revision,
  ): ObjectSnapshot<T> | undefined {
    return tracked && this.item(versionAt(tracked, revision));
  }

  /** The last version that had content, even if the object has been removed. */
  last<T = KubernetesObject>(tracked: TrackedObject | undefined): ObjectSnapshot<T> | undefined {
    return this.item(tracked?.versions.findLast(({ text }) => text !== undefined));
  }

  get<T = KubernetesObject>(
    resource: string,
    namespace: string,
    name = "",
  ): ObjectSnapshot<T> | undefined {
    return this.list<T>(resource, namespace, name)[0];
  }

  /** The objects that exist. @param namespace all, unless given */
  list<T = KubernetesObject>(
    resource: string,
    namespace?: string,
    name?: string,
  ): ObjectSnapshot<T>[] {
    return this.ledger
      .all()
      .filter((one) => one.resource === resource && (namespace ?? one.namespace) === one.namespace)
      .filter((one) => (name ?? one.name) === one.name)
      .flatMap((one) => this.at<T>(one) ?? []);
  }

  /** The existing objects whose JSON contains a text. */
  mentioning(text: string): ObjectSnapshot[] {
    const versions = this.ledger.all().map((one) => versionAt(one, this.revision));
    return versions.flatMap((one) => (one?.text?.includes(text) ? this.item(one)! : []));
  }

  /** The existing objects that it controls. */
  ownedBy<T = KubernetesObject>({ uid }: TrackedObject, resource: string): ObjectSnapshot<T>[] {
    return this.mentioning(uid).filter(
      ({ tracked, object }) =>
        tracked.resource === resource && getControllerOf(object)?.uid === uid,
    ) as ObjectSnapshot<T>[];
  }

  /** Its controller's controller, and so on. */
  topOwner(item: ObjectSnapshot): ObjectSnapshot {
    let top = item;
    for (let depth = 0; depth < 5; depth++)
      top = this.at(this.ledger.withUid(getControllerOf(top.object)?.uid)) ?? top;
    return top;
  }

  value(version: Version | undefined, field: string | Path): unknown {
    return valueAt(this.item(version)?.object, pathIn(field));
  }

  /** The version that gave a field the value that it has in `version`. Undefined if that may be one that was dropped. */
  setter(version: Version, field: string | Path): Version | undefined {
    const value = this.value(version, field);
    const { versions } = version.tracked;
    for (let i = versions.indexOf(version); i >= 0; i--) {
      const one = versions[i]!;
      const before = versions[i - 1];
      if (one.follows === 0) return one;
      if (before?.revision !== one.follows) return undefined;
      if (!deepEqual(this.value(before, field), value)) return one;
    }
    return undefined;
  }

  /** The request that stored a version. Undefined if no response confirmed it, or if two could have. */
  writer(version: Version): Request | undefined {
    if (version.requests.length <= 1) return version.requests[0];
    // A write that changes nothing also gets the current version as its response.
    const before = previousOf(version);
    const isOfStatus = !deepEqual(this.value(before, ".status"), this.value(version, ".status"));
    const [only, ...others] = version.requests.filter(
      ({ target }) => (target.subresource === "status") === isOfStatus,
    );
    return others.length === 0 ? only : undefined;
  }
}
