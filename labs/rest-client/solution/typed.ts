import type { Node, Pod, RESTInterface } from "@reconcile/api";
import { RESTClient, type Config } from "./rest_client";
import { ResourceClient } from "./resource_client";

/**
 * The code that client-gen generates for the core group (kubernetes/typed/core/v1), reduced to two
 * resources. It has no logic: a typed client is just a REST client, a resource name and a type.
 */
export class CoreV1Client {
  readonly restClient: RESTInterface;

  constructor(config: Config) {
    this.restClient = new RESTClient(config, "", "v1");
  }

  /**
   * Returns a client for the pods in a namespace. With `""`, lists and watches cover all
   * namespaces.
   */
  pods(namespace: string): ResourceClient<Pod> {
    return new ResourceClient<Pod>(this.restClient, "pods", namespace);
  }

  /** Nodes are cluster-scoped. */
  nodes(): ResourceClient<Node> {
    return new ResourceClient<Node>(this.restClient, "nodes", undefined);
  }
}
