import { expect, it } from "vitest";
import type { BodyStream, HttpRequest, Pod } from "@reconcile/api";
import { podOf, worldOf } from "../testing/world-of";
import { ApiServer } from "./api-server";
import { standardResources, type ResourceDefinition } from "./resources/definitions";

const pods = "/api/v1/namespaces/default/pods";
const sidecar = { name: "sidecar", image: "sidecar:1" };

/** The bodies of the responses to a series of requests, and the events that these caused. */
async function transcript(resources: readonly ResourceDefinition[]): Promise<unknown[]> {
  const { sim, world } = worldOf();
  const { handle } = new ApiServer(sim, world.hand, { resources });
  const send = (method: string, url: string, body?: object) => {
    const headers = { "content-type": "application/merge-patch+json" };
    const request: HttpRequest = { method, url, headers };
    return handle(body ? { ...request, body: JSON.stringify(body) } : request);
  };
  const watch = (await send("GET", `${pods}?watch=true&labelSelector=app%3Dweb`)).body;
  const held = podOf("held", { app: "web" });
  held.metadata = { ...held.metadata, finalizers: ["example.com/hold"] };
  const requests: [method: string, url: string, body?: object][] = [
    ["POST", pods, podOf("a", { app: "web" })],
    ["POST", pods, held],
    ["POST", pods, { ...podOf(""), metadata: { generateName: "db-" } }],
    ["POST", `${pods}?dryRun=All`, podOf("dry")],
    ["PUT", `${pods}/a?dryRun=All`, podOf("a", { app: "dry" })],
    ["PUT", `${pods}/a/status`, { ...podOf("a"), status: { phase: "Running" } }],
    ["GET", `${pods}/a`],
    ["GET", `${pods}/a/status`],
    ["GET", `${pods}/missing`],
    ["GET", `${pods}/a?resourceVersion=99`],
    ["GET", `${pods}?limit=2`],
    ["GET", `${pods}?labelSelector=app%3Dweb&fieldSelector=status.phase%3DRunning`],
    ["GET", `${pods}?resourceVersion=2&resourceVersionMatch=Exact`],
    ["GET", "/api/v1/pods"],
    ["GET", "/api/v1/namespaces/other/pods"],
    ["PATCH", `${pods}/a`, { metadata: { labels: { app: "other" } } }],
    ["DELETE", `${pods}/held`],
    ["PATCH", `${pods}/held`, { metadata: { finalizers: [] } }],
  ];
  const seen: unknown[] = [];
  for (const request of requests) seen.push(await send(...request));
  world.hand.endWatches();
  for (let line; (line = await (watch as BodyStream).read()) !== undefined;) seen.push(line);
  return seen;
}

it("answers with the same bytes as a storage that parses and prints every object", async () => {
  const decorated = standardResources.map((definition): ResourceDefinition => ({
    ...definition,
    decorateStorage: (objects) => objects,
  }));
  const answers = await transcript(standardResources);
  // 18 responses and 7 events.
  expect(answers).toHaveLength(18 + 7);
  expect(answers).toEqual(await transcript(decorated));
});

it("repeats an interrupted update from the object that the client sent", async () => {
  let interruptions = 1;
  const { world } = worldOf({
    admission: {
      admit: async ({ operation, object, subresource }) => {
        if (operation !== "UPDATE" || subresource !== "") return;
        (object as Pod).spec?.containers.push(sidecar);
        if (interruptions-- > 0)
          await world.client.pods().updateStatus({ ...podOf("a"), status: { phase: "Running" } });
      },
    },
  });
  await world.client.pods().create(podOf("a"));
  const { spec, status } = await world.client.pods().update(podOf("a", { app: "web" }));
  expect(spec?.containers.map(({ name }) => name)).toEqual(["app", "sidecar"]);
  expect(status?.phase).toBe("Running");
});
