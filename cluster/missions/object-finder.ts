import {
  parseLabelSelector,
  type CustomResourceDefinition,
  type KubernetesObject,
  type Pod,
} from "@reconcile/api";
import { isActive, isReady } from "@/cluster/basics/objects/pod-state";
import { isNamed, type Resource } from "@/cluster/tools/kubectl/api";
import type { LiveCluster } from "../live/live-cluster";

/** An object that a goal has looked at. `type` is as kubectl takes it. */
export interface ObjectRead {
  readonly type: string;
  readonly object: KubernetesObject;
}

const allNamespaces = "*";

/** Finds objects in etcd by the names that kubectl has for their types, so goals see the truth even when the API server is down. */
export class ObjectFinder {
  /** Set it to learn which objects are read. */
  onRead: ((read: ObjectRead) => void) | undefined;
  readonly #live: LiveCluster;
  readonly #builtIn: readonly Resource[];
  readonly #resolved = new Map<string, Resource | undefined>();
  readonly #initial: ReadonlyMap<string, string>;

  constructor(live: LiveCluster, builtIn: readonly Resource[]) {
    this.#live = live;
    this.#builtIn = builtIn;
    this.#initial = live.stored.dump();
  }

  list(type: string, namespace = "default"): KubernetesObject[] {
    return this.#reportRead(type, this.#live.stored.list(this.#pathOf(type, namespace)));
  }

  /** @param name `web`, or `shop/web` outside the namespace `default` */
  find(type: string, name: string): KubernetesObject | undefined {
    const [objectName = "", namespace = "default"] = name.split("/").reverse();
    const found = this.#live.stored.get(this.#pathOf(type, namespace), objectName);
    return found && this.#reportRead(type, [found])[0];
  }

  /** The object as it was when the mission began. */
  initial(type: string, name: string): KubernetesObject | undefined {
    const [objectName = "", namespace = "default"] = name.split("/").reverse();
    const text = this.#initial.get(`${this.#pathOf(type, namespace)}/${objectName}`);
    return text === undefined ? undefined : (JSON.parse(text) as KubernetesObject);
  }

  /** The pods that have not finished and are not being deleted. */
  pods(selector: string, namespace = "default"): Pod[] {
    const parsed = parseLabelSelector(selector);
    const pods = this.#live.stored.list<Pod>(this.#pathOf("pods", namespace));
    return this.#reportRead(
      "pods",
      pods.filter((pod) => isActive(pod) && parsed.matches(pod.metadata?.labels ?? {})),
    );
  }

  /** A pod on a dead node is still listed as ready for a while, so the node is checked too. */
  readyPods(selector: string, namespace?: string): Pod[] {
    return this.pods(selector, namespace).filter(
      (pod) => isReady(pod) && !this.#live.faults.has("power-off", pod.spec?.nodeName ?? ""),
    );
  }

  #reportRead<T extends KubernetesObject>(type: string, objects: T[]): T[] {
    for (const object of objects) this.onRead?.({ type, object });
    return objects;
  }

  #pathOf(type: string, namespace: string): string {
    const matchesType = (one: Resource) => isNamed(one, type);
    if (!this.#resolved.has(type)) this.#resolved.set(type, this.#builtIn.find(matchesType));
    const resource = this.#resolved.get(type) ?? this.#customResources().find(matchesType);
    if (!resource) throw new Error(`the cluster has no resource type "${type}"`);
    const { group, name, namespaced } = resource;
    return [group, name, namespaced && namespace !== allNamespaces && namespace]
      .filter(Boolean)
      .join("/");
  }

  #customResources(): Resource[] {
    return this.#live.stored
      .list<CustomResourceDefinition>("apiextensions.k8s.io/customresourcedefinitions")
      .map(({ spec: { group, names, scope } }) => ({
        group,
        version: "",
        name: names.plural,
        singularName: names.singular ?? "",
        kind: names.kind,
        shortNames: names.shortNames,
        namespaced: scope === "Namespaced",
        verbs: [],
      }));
  }
}
