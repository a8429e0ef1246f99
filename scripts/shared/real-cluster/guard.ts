import {
  newForbidden,
  type HttpRequest,
  type Pod,
  type PolicyRule,
  type RequestInfo,
  type RoundTripper,
} from "@reconcile/api";
import { requestInfoOf } from "@/labs/handler-chain/solution/request_info";
import { ruleAllows } from "@/labs/rbac/solution/rules";
import { Api } from "./api";
import type { Part } from "./parts";

/** Marks a response that came from the guard, not from the server. */
export const blockedHeader = "x-reconcile-blocked";

/**
 * Holds the student's requests to the part's rights, even if the kubeconfig is an administrator's.
 * A request outside them is not sent, and gets a 403 response. This catches bugs, not attacks.
 */
export function restrictRequests(
  transport: RoundTripper,
  { rights, schedulerName }: Pick<Part, "rights" | "schedulerName">,
  namespace: string,
): RoundTripper {
  const api = new Api(transport);

  async function findObjection(
    { url }: HttpRequest,
    info: RequestInfo,
  ): Promise<string | undefined> {
    if (!isPlainPath(url)) return "the path is not in its normal form";
    // Discovery, which every user may read.
    if (!info.isResourceRequest && info.verb === "get") return undefined;
    const attributes = { ...info, user: {}, resourceRequest: info.isResourceRequest };
    const allow = (rules: readonly PolicyRule[]) =>
      rules.some((rule) => ruleAllows(rule, attributes));
    if (allow(rights.clusterWide)) return undefined;
    if (info.namespace !== namespace) return `it is outside the namespace ${namespace}`;
    if (!allow(rights.namespaced)) return `none of the part's rules allows "${info.verb}" on it`;
    if (!schedulerName || info.resource !== "pods" || info.verb === "get") return undefined;
    // RBAC cannot select pods by a field. For a pod that is gone, the server's own 404 is the right response.
    const pod = await api.ifFound<Pod>("GET", `/api/v1/namespaces/${namespace}/pods/${info.name}`);
    if (!pod || pod.spec?.schedulerName === schedulerName) return undefined;
    return `its schedulerName is not ${schedulerName}`;
  }

  return async (request) => {
    const info = requestInfoOf(request);
    const reason = await findObjection(request, info);
    if (reason === undefined) return transport(request);
    const { status } = newForbidden(
      { group: info.apiGroup, resource: info.resource },
      info.name,
      `reconcile run did not send the request, because ${reason}`,
    );
    return {
      status: 403,
      headers: { "content-type": "application/json", [blockedHeader]: "true" },
      body: JSON.stringify({ ...status, apiVersion: "v1", kind: "Status" }),
    };
  };
}

/**
 * Whether the URL's path is in normal form. With any other, the server could see another path than
 * the one that was checked.
 */
function isPlainPath(url: string): boolean {
  const [path = ""] = url.split("?");
  const base = "http://localhost";
  return !/%2f|\/\//i.test(path) && URL.canParse(url, base) && new URL(url, base).pathname === path;
}
