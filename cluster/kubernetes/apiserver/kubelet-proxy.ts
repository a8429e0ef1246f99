import { newBadRequest, StatusError, newInternalError } from "@reconcile/api";
import type {
  Capabilities,
  Filter,
  HttpRequest,
  HttpResponse,
  Json,
  Node,
  Pod,
  RequestInfo,
} from "@reconcile/api";
import { queryOf } from "@/labs/world/apiserver/query";
import { errorResponse } from "@/labs/world/apiserver/responses";
import { HttpClient } from "@/labs/world/http/client";
import { execMediaType } from "@/cluster/basics/protocols/exec-protocol";
import { messageOf } from "@/lib/contract/message-of";
import type { LoopbackClient } from "./loopback";

const noStreams =
  "is not available: this cluster's containers are simulated. Use kubectl exec or kubectl logs.";

const noSpdy =
  "is not available to real kubectl. Run kubectl port-forward and curl in the cluster's own terminal.";

/** The subresources that need more of a node than is simulated. */
const refusals = new Map([
  ...["pods/proxy", "services/proxy", "nodes/proxy"].map((name) => [name, noStreams] as const),
  ["pods/resize", "is not simulated: to change a pod's resources, replace the pod."],
]);

/** The subresources of a pod that its kubelet serves, each with its verb and the kubelet's endpoint. */
const kubeletEndpoints = new Map([
  ["get log", "containerLogs"],
  ["create exec", "exec"],
  ["create attach", "attach"],
  ["create portforward", "portForward"],
]);

/** pods/log, pods/exec, pods/attach and pods/portforward. The API server passes them on to the pod's kubelet, so they fail when the node is down. */
export class KubeletProxy {
  readonly #capabilities: Capabilities;
  readonly #client: LoopbackClient;
  readonly #kubelets = new Map<string, HttpClient>();

  constructor(capabilities: Capabilities, client: LoopbackClient) {
    this.#capabilities = capabilities;
    this.#client = client;
  }

  readonly filter: Filter = (next) => (request, context) => {
    const { info } = context;
    if (!info?.subresource || info.apiGroup !== "") return next(request, context);
    const { resource, subresource, verb } = info;
    // Real kubectl forwards ports over SPDY, which only the terminal's kubectl can do without.
    const needsSpdy = subresource === "portforward" && request.headers.accept !== execMediaType;
    const refusal = needsSpdy ? noSpdy : refusals.get(`${resource}/${subresource}`);
    if (refusal) return Promise.resolve(errorResponse(newBadRequest(`${subresource} ${refusal}`)));
    if (resource !== "pods") return next(request, context);
    const endpoint = kubeletEndpoints.get(`${verb} ${subresource}`);
    if (!endpoint) return next(request, context);
    return this.#forward(info, request, endpoint).catch((error: unknown) =>
      errorResponse(error instanceof StatusError ? error : newInternalError(messageOf(error))),
    );
  };

  onMessage(from: string, message: Json): boolean {
    return this.#kubelets.get(from)?.onMessage(from, message) ?? false;
  }

  async #forward(
    { namespace, name, subresource }: RequestInfo,
    { method, url, headers: { accept = "" }, body }: HttpRequest,
    endpoint: string,
  ): Promise<HttpResponse> {
    const isExec = subresource !== "log";
    const { spec } = await this.#client.getIn<Pod>("pods", namespace, name);
    const names = [spec?.containers, spec?.initContainers, spec?.ephemeralContainers].flatMap(
      (list = []) => list.map((one) => one.name),
    );
    const { path, query, all } = queryOf(url);
    if (isExec && all.find(([key]) => key === "command")?.[1] === "tar") {
      throw newBadRequest(
        "kubectl cp is not available: simulated containers have no tar. Read a file with kubectl exec POD -- cat FILE, or mount one from a ConfigMap.",
      );
    }
    const container = query.get("container") ?? names[0] ?? "";
    if (!names.includes(container))
      throw newBadRequest(`container ${container} is not valid for pod ${name}`);
    if (!spec?.nodeName) {
      if (isExec) throw newBadRequest(`pod ${name} does not have a host assigned`);
      return { status: 204, headers: {}, body: "" };
    }
    const node = await this.#client.getIn<Node>("nodes", "", spec.nodeName).catch(() => undefined);
    if (node?.metadata?.labels?.type === "hollow") {
      throw newBadRequest(
        `pod ${name} has no ${isExec ? "shell" : "logs"}: ${spec.nodeName} is a hollow node, which runs no containers`,
      );
    }
    const kubelet =
      this.#kubelets.get(spec.nodeName) ??
      new HttpClient(this.#capabilities, spec.nodeName, { timeout: 3_000 });
    this.#kubelets.set(spec.nodeName, kubelet);
    return kubelet.roundTrip({
      method,
      url: `/${endpoint}/${namespace}/${name}/${container}${url.slice(path.length)}`,
      headers: { accept },
      ...(body && { body }),
    });
  }
}
