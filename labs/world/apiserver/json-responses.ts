/** Responses that are made of stored JSON, without parsing it. */
import type { BodyStream, HttpResponse, KubernetesObject, Watch } from "@reconcile/api";
import { watchResponse } from "./responses";
import { StoreWatch } from "./store-watch";

export function jsonResponse(status: number, body: HttpResponse["body"]): HttpResponse {
  return { status, headers: { "content-type": "application/json" }, body };
}

/** Like {@link watchResponse}, but sends the events of a {@link StoreWatch} as they are queued. */
export function jsonWatchResponse(watch: Watch<KubernetesObject>): HttpResponse {
  if (!(watch instanceof StoreWatch)) return watchResponse(watch);
  const body: BodyStream = {
    async read() {
      const json = await watch.nextJson();
      return json === undefined ? undefined : `${json}\n`;
    },
    close() {
      watch.stop();
    },
  };
  return jsonResponse(200, body);
}
