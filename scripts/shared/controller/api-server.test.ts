import type { ConfigMap, PolicyRule } from "@reconcile/api";
import { expect, it } from "vitest";
import { crd, pageResource, type Page } from "@/examples/controller/page";
import { ApiClient } from "@/labs/world/apiserver/client";
import { Simulation } from "@/lib/sim";
import { startTestServer } from "./api-server";

const applyType = "application/apply-patch+yaml";
const everything: PolicyRule[] = [{ apiGroups: ["*"], resources: ["*"], verbs: ["*"] }];

function connect(rules = everything): ApiClient {
  const explainMissing = (name: string) => `no ${name}`;
  const sim = new Simulation({ seed: 1 });
  return new ApiClient(startTestServer(sim, { crd, rules, explainMissing }).forController);
}

function applyData(client: ApiClient, data: object, fieldManager: string, force?: true) {
  const config = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" }, data };
  return client
    .resource<ConfigMap>({ resource: "configmaps" }, "n")
    .patch("a", applyType, config, { fieldManager, ...(force && { force }) });
}

it("creates by apply, removes dropped fields, and guards another manager's", async () => {
  const client = connect();
  await applyData(client, { a: "1", b: "1" }, "one");
  await applyData(client, { c: "1" }, "two");
  expect((await applyData(client, { a: "1" }, "one")).data).toEqual({ a: "1", c: "1" });

  await expect(applyData(client, { a: "2" }, "two")).rejects.toThrow('conflict with "one"');
  expect((await applyData(client, { a: "2" }, "two", true)).data).toEqual({ a: "2" });
});

it("needs the right to create for an apply that creates", async () => {
  const client = connect([{ apiGroups: [""], resources: ["configmaps"], verbs: ["patch"] }]);
  await expect(applyData(client, {}, "one")).rejects.toThrow("cannot create");
});

it("applies the project's own kind", async () => {
  const spec = { title: "Home", text: "Hello" };
  const page = { apiVersion: "example.com/v1", kind: "Page", metadata: { name: "a" }, spec };
  const pages = connect().resource<Page>(pageResource, "n");
  expect(await pages.patch("a", applyType, page, { fieldManager: "one" })).toMatchObject({ spec });
});

it.each([
  [{ group: "batch", resource: "cronjobs" }, { code: 404 }],
  [
    { group: "other.io", resource: "things" },
    { code: 501, message: "no things (other.io/v1)" },
  ],
])("answers a get of a missing object of %j with %j", async (resource, status) => {
  await expect(connect().resource(resource, "n").get("a")).rejects.toMatchObject({ status });
});
