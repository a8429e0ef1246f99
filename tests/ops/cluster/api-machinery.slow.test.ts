/** What a recording of a real server can't show: our own limits, our components' writes, and all kinds at once. */
import type {
  APIGroup,
  APIResourceList,
  Deployment,
  KubernetesObject,
  List,
  Status,
  WatchEvent,
} from "@reconcile/api";
import { beforeAll, expect, it } from "vitest";
import { Session } from "@/cluster/session/session";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 1 });
const { sim, roundTrip } = session.live;

async function send<T = Status>(line: string, object?: object, type = "application/json") {
  const [method = "", url = ""] = line.split(" ");
  const { body, headers } = await sim.drive(() =>
    roundTrip({ method, url, headers: { "content-type": type }, body: JSON.stringify(object) }),
  );
  return { ...(JSON.parse(body as string) as T), warning: headers.warning };
}

const rules = [
  "self.all(a, self.all(b, self.all(c, a + b + c >= 0)))",
  "self.sortBy(a, a)[0] == 7",
];
const spec = {
  type: "array",
  items: { type: "integer" },
  "x-kubernetes-validations": rules.map((rule) => ({ rule })),
};
let definitionWarning: string | undefined;

beforeAll(async () => {
  await session.tick(0);
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  ({ warning: definitionWarning } = await send(
    "POST /apis/apiextensions.k8s.io/v1/customresourcedefinitions",
    {
      metadata: { name: "rows.example.com" },
      spec: {
        group: "example.com",
        scope: "Cluster",
        names: { kind: "Row", plural: "rows" },
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    },
  ));
  await sim.advance(2_000);
});

const createRow = (length: number) =>
  send("POST /apis/example.com/v1/rows", {
    kind: "Row",
    metadata: { name: `of-${length}` },
    spec: Array<number>(length).fill(1),
  });

it("warns of a CEL rule that it can't evaluate, and skips it", async () => {
  expect(definitionWarning).toMatch(
    /validations\[1\]\.rule is ignored: .*sortBy.* is not simulated/,
  );
  expect(await createRow(3)).toMatchObject({ kind: "Row" });
});

it("stops a CEL rule that is too expensive", async () => {
  expect((await createRow(2_000)).message).toContain("running out of cost budget");
});

it("tracks a controller's writes to a user's object, but not the objects that it creates", async () => {
  const labels = { app: "web" };
  const apply = () =>
    send<Deployment>(
      "PATCH /apis/apps/v1/namespaces/default/deployments/web?fieldManager=me",
      {
        apiVersion: "apps/v1",
        kind: "Deployment",
        metadata: { name: "web" },
        spec: {
          selector: { matchLabels: labels },
          template: {
            metadata: { labels },
            spec: { containers: [{ name: "web", image: "web:1" }] },
          },
        },
      },
      "application/apply-patch+yaml",
    );
  await apply();
  await sim.advance(20_000);
  const { metadata } = await send<Deployment>(
    "GET /apis/apps/v1/namespaces/default/deployments/web",
  );
  expect(metadata?.managedFields).toContainEqual(
    expect.objectContaining({ manager: "kube-controller-manager", subresource: "status" }),
  );
  expect((await apply()).metadata).toEqual(metadata);
  const { items } = await send<List<KubernetesObject>>("GET /api/v1/namespaces/default/pods");
  expect(items.map((pod) => pod.metadata?.managedFields)).toEqual([undefined]);
});

it("streams a list of every kind that can be watched", async () => {
  await createRow(1);
  const { groups } = await send<{ groups: APIGroup[] }>("GET /apis");
  const roots = [
    "/api/v1",
    ...groups.flatMap(({ versions }) => versions.map((one) => `/apis/${one.groupVersion}`)),
  ];
  const query =
    "watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true&timeoutSeconds=1";
  const streamed: Record<string, string[]> = {};
  const listed: Record<string, string[]> = {};
  for (const root of roots) {
    const { groupVersion, resources } = await send<APIResourceList>(`GET ${root}`);
    for (const { name, kind } of resources.filter(({ verbs }) => verbs.includes("watch"))) {
      const url = `${root}/${name}`;
      const { items } = await send<List<KubernetesObject>>(`GET ${url}`);
      listed[url] = [...items.map(() => "ADDED"), `BOOKMARK ${groupVersion} ${kind} true`];
      const { body } = await sim.drive(() =>
        roundTrip({ method: "GET", url: `${url}?${query}`, headers: {} }),
      );
      if (typeof body === "string") throw new Error(`${url}: ${body}`);
      let text = "";
      while (!text.includes("BOOKMARK"))
        text += (await sim.drive(() => body.read())) ?? '{"type":"no BOOKMARK"}';
      body.close();
      streamed[url] = text
        .trim()
        .split("\n")
        .slice(0, items.length + 1)
        .map((line) => {
          const { type, object } = JSON.parse(line) as WatchEvent<KubernetesObject> & {
            object: KubernetesObject;
          };
          if (type !== "BOOKMARK") return type;
          return `${type} ${object.apiVersion} ${object.kind} ${object.metadata?.annotations?.["k8s.io/initial-events-end"]}`;
        });
    }
  }
  expect(listed["/apis/example.com/v1/rows"]).toContain("ADDED");
  expect(streamed).toEqual(listed);
});
