import type { HttpResponse } from "@reconcile/api";
import { Scene, json, type Answer } from "./scene";
import type { Context } from "./student";

export const pod = {
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name: "web", namespace: "default" },
};
export const text = (
  status: number,
  body: string,
  contentType = "text/plain",
  headers: Record<string, string> = {},
): HttpResponse => ({ status, headers: { "content-type": contentType, ...headers }, body });
export const busy = (seconds: string) =>
  json(
    {
      kind: "Status",
      apiVersion: "v1",
      status: "Failure",
      reason: "TooManyRequests",
      code: 429,
      message: "slow down",
    },
    429,
    { "retry-after": seconds },
  );

/** Where the limiter is not what a test is about. */
export const unlimited = { qps: -1 };

export function start(
  t: Context,
  answer: Answer,
  config: ConstructorParameters<typeof Scene>[2] = {},
) {
  const scene = new Scene(t, answer, config);
  const client = new t.student.rest_client.RESTClient(scene.config, "", "v1");
  const pods = (verb: "get" | "post" | "put" | "delete" = "get") =>
    client[verb]().namespace("default").resource("pods");
  return { scene, client, pods };
}

export const failure = (status: number, reason: string) =>
  json(
    { kind: "Status", apiVersion: "v1", status: "Failure", reason, code: status, message: "no" },
    status,
  );
