import type { RoundTripper } from "@reconcile/api";
import { expect, it } from "vitest";
import { restrictRequests } from "./guard";
import { rule } from "./rights";

const rights = {
  namespaced: [rule("", ["pods", "pods/binding"], ["create", "delete"])],
  clusterWide: [rule("", ["nodes"], ["list"])],
};

it.each([
  ["GET /api/v1/nodes", true],
  ["GET /apis/apps/v1", true],
  ["DELETE /api/v1/namespaces/ours/pods/mine", true],
  ["POST /api/v1/namespaces/ours/pods/mine/binding", true],
  ["POST /api/v1/namespaces/ours/pods/theirs/binding", false],
  ["DELETE /api/v1/namespaces/ours/pods/theirs", false],
  ["DELETE /api/v1/namespaces/ours/pods", false],
  ["DELETE /api/v1/namespaces/other/pods/mine", false],
  ["POST /api/v1/namespaces/ours/pods/mine/binding/../../theirs/binding", false],
  ["DELETE /api/v1/namespaces/ours", false],
  ["DELETE /api/v1/nodes/n1", false],
  ["GET /api/v1/namespaces/ours/secrets", false],
])("%s is sent: %s", async (line, isSent) => {
  const sent: string[] = [];
  const server: RoundTripper = async ({ method, url }) => {
    sent.push(`${method} ${url}`);
    const spec = { schedulerName: url.endsWith("/theirs") ? "default-scheduler" : "ours" };
    return { status: 200, headers: {}, body: JSON.stringify({ spec }) };
  };
  const [method = "", url = ""] = line.split(" ");
  const transport = restrictRequests(server, { rights, schedulerName: "ours" }, "ours");
  const { status } = await transport({ method, url, headers: {} });
  expect([sent.includes(line), status]).toEqual([isSent, isSent ? 200 : 403]);
});
