import type { HttpRequest, HttpResponse } from "@reconcile/api";

/** These POSTs only ask a question or open a connection. */
const storesNothing =
  /^\/apis\/auth(orization|entication)\.k8s\.io\/|^\/api\/v1\/namespaces\/[^/]+\/(pods\/[^/]+\/(exec|attach|portforward)|serviceaccounts\/[^/]+\/token)(\?|$)/;

const isWrite = ({ method, url, body = "" }: HttpRequest): boolean =>
  method !== "GET" &&
  !storesNothing.test(url) &&
  !/[?&]dryRun=All(&|$)/.test(url) &&
  !(method === "DELETE" && body.includes('"dryRun":["All"]'));

/** Calls `onChange` when a request has ended that may have changed a stored object. */
export function observeWrite(
  request: HttpRequest,
  response: Promise<HttpResponse>,
  onChange: () => void,
): void {
  // A write that fails on its way or in the server may still have taken effect.
  if (isWrite(request))
    void response.then(({ status }) => (status < 400 || status >= 500) && onChange(), onChange);
}
