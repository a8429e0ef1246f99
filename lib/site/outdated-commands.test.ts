import { expect, it } from "vitest";
import { commandsProtocol } from "@/lib/config/student-package";
import { applyRequestPolicy } from "./request-policy";

const token = { authorization: "Bearer abc" };

async function refuse(headers: Record<string, string>, path = "/api/labs/workqueue") {
  const request = new Request(`http://learn.example.org${path}`, { headers });
  return (await applyRequestPolicy(request, path)).refusal;
}

it.each([
  { "user-agent": "reconcile/1.6.0" },
  { "user-agent": `reconcile/9.0.0 protocol/${commandsProtocol - 1}`, ...token },
  { "user-agent": "Reconcile (course platform)", ...token },
  token,
])("tells outdated commands where the new ones are: %j", async (headers) => {
  const refusal = await refuse(headers);
  // For a 401, the commands would print that the token has expired.
  expect(refusal?.status).toBe(403);
  const advice = expect.stringContaining("http://learn.example.org/reconcile-student.tgz");
  expect(await refusal?.json()).toMatchObject({ message: { en: advice, zh: advice } });
});

it.each<[Record<string, string>, string?]>([
  [{ "user-agent": `reconcile/1.0.0 protocol/${commandsProtocol}`, ...token }],
  [{ "user-agent": "curl/8.5.0", ...token }],
  [{}],
  [token, "/metrics"],
])("lets current commands and other clients pass: %j %s", async (headers, path) => {
  expect(await refuse(headers, path)).toBeUndefined();
});
