import { newBadRequest, StatusError, newInternalError } from "@reconcile/api";
import type {
  Capabilities,
  Filter,
  HttpResponse,
  Json,
  Node,
  Pod,
  RequestInfo,
} from "@reconcile/api";
import { queryOf } from "../apiserver/query";
import { errorResponse } from "../apiserver/responses";
import { HttpClient } from "../http/client";
import { messageOf } from "../printers/format";
import type { LoopbackClient } from "./loopback";

/** pods/log. Logs are not in etcd: the API server asks the pod's kubelet, so a dead node has none. */
export class PodLogs {
  readonly #capabilities: Capabilities;
  readonly #client: LoopbackClient;
  readonly #kubelets = new Map<string, HttpClient>();

  constructor(capabilities: Capabilities, client: LoopbackClient) {
    this.#capabilities = capabilities;
    this.#client = client;
  }

  readonly filter: Filter = (next) => (request, context) => {
    const { info } = context;
    if (info?.resource !== "pods") return next(request, context);
    if (["exec", "attach", "portforward", "proxy"].includes(info.subresource))
      return Promise.resolve(
        errorResponse(
          newBadRequest(
            `${info.subresource} is not available: this cluster's containers are simulated`,
          ),
        ),
      );
    if (info.subresource !== "log" || info.verb !== "get") return next(request, context);
    return this.#read(info, request.url).catch((error: unknown) =>
      errorResponse(error instanceof StatusError ? error : newInternalError(messageOf(error))),
    );
  };

  onMessage(from: string, message: Json): boolean {
    return this.#kubelets.get(from)?.onMessage(from, message) ?? false;
  }

  async #read({ namespace, name }: RequestInfo, url: string): Promise<HttpResponse> {
    const { spec } = await this.#client.getIn<Pod>("pods", namespace, name);
    const names = [...(spec?.containers ?? []), ...(spec?.initContainers ?? [])].map(
      (one) => one.name,
    );
    const { path, query } = queryOf(url);
    const container = query.get("container") ?? names[0] ?? "";
    if (!names.includes(container))
      throw newBadRequest(`container ${container} is not valid for pod ${name}`);
    if (!spec?.nodeName) return { status: 204, headers: {}, body: "" };
    const node = await this.#client.getIn<Node>("nodes", "", spec.nodeName).catch(() => undefined);
    if (node?.metadata?.labels?.type === "hollow")
      throw newBadRequest(
        `pod ${name} has no logs: ${spec.nodeName} is a hollow node, which runs no containers`,
      );
    const kubelet =
      this.#kubelets.get(spec.nodeName) ??
      new HttpClient(this.#capabilities, spec.nodeName, { timeout: 3_000 });
    this.#kubelets.set(spec.nodeName, kubelet);
    return kubelet.roundTrip({
      method: "GET",
      url: `/containerLogs/${namespace}/${name}/${container}${url.slice(path.length)}`,
      headers: {},
    });
  }
}
