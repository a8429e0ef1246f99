import { failure } from "./requests";
import { Scene, json, shown } from "./scene";
import type { Builder } from "./student";

export function discoveryTests(lab: Builder): void {
  lab.test(
    "discovery.groups",
    {
      en: "serverGroups() returns the core group together with the named groups",
      zh: "serverGroups() 返回核心组和所有具名组",
    },
    async (t) => {
      const apps = { name: "apps", versions: [{ groupVersion: "apps/v1", version: "v1" }] };
      const serve = (core: () => ReturnType<typeof json>) =>
        new Scene(
          t,
          ({ url }) => (url === "/api" ? core() : json({ kind: "APIGroupList", groups: [apps] })),
          { qps: -1 },
        );
      const names = async (scene: Scene) => {
        const ending = await scene.call("serverGroups()", () =>
          new t.student.discovery.DiscoveryClient(scene.config).serverGroups(),
        );
        return "value" in ending
          ? (
              ending.value as { groups: { name: string; versions: { groupVersion: string }[] }[] }
            ).groups.map(
              ({ name, versions }) =>
                `${name || "core"}: ${versions.map((v) => v.groupVersion).join(" ")}`,
            )
          : shown(ending);
      };
      t.expect(await names(serve(() => json({ kind: "APIVersions", versions: ["v1"] }))), {
        en: "The names and versions of the groups from /api and /apis",
        zh: "由 /api 和 /apis 得到的组名与版本",
      }).toEqual(["core: v1", "apps: apps/v1"]);
      t.expect(await names(serve(() => failure(403, "Forbidden"))), {
        en: "The groups when /api is forbidden. Those from /apis must still be there",
        zh: "/api 被禁止访问时得到的组：/apis 里的应当还在",
      }).toEqual(["apps: apps/v1"]);
      t.expect(await names(serve(() => failure(500, "InternalError"))), {
        en: "The error when /api fails for any other reason",
        zh: "/api 因其他原因失败时的错误",
      }).toBe("InternalError (500)");
      t.expect(await names(serve(() => json({ versions: ["v1", "v2"] }))), {
        en: "The groups when /api lists two versions",
        zh: "/api 列出两个版本时得到的组",
      }).toEqual(["core: v1 v2", "apps: apps/v1"]);
      for (const [path, code, reason, expected] of [
        ["/api", 404, "NotFound", ["apps: apps/v1"]],
        ["/api", 401, "Unauthorized", "Unauthorized (401)"],
        ["/apis", 404, "NotFound", ["core: v1"]],
        ["/apis", 403, "Forbidden", ["core: v1"]],
        ["/apis", 500, "InternalError", "InternalError (500)"],
      ] as const) {
        const scene = new Scene(t, ({ url }) =>
          url === path
            ? failure(code, reason)
            : json(url === "/api" ? { versions: ["v1"] } : { groups: [apps] }),
        );
        t.expect(await names(scene), {
          en: `The result of serverGroups() when ${path} answers ${code}`,
          zh: `${path} 返回 ${code} 时 serverGroups() 的结果`,
        }).toEqual(expected);
      }
    },
  );

  lab.test(
    "discovery.mapping",
    {
      en: "restMapping() finds the resource for a kind",
      zh: "restMapping() 找出某个 kind 对应的资源",
    },
    async (t) => {
      const verbs = ["get"];
      const resources = [
        {
          name: "deployments/status",
          singularName: "",
          namespaced: true,
          kind: "Deployment",
          verbs,
        },
        {
          name: "deployments",
          singularName: "deployment",
          namespaced: true,
          kind: "Deployment",
          verbs,
        },
        {
          name: "deployments/scale",
          singularName: "",
          namespaced: true,
          group: "autoscaling",
          version: "v1",
          kind: "Scale",
          verbs,
        },
      ];
      const scene = new Scene(
        t,
        () => json({ kind: "APIResourceList", groupVersion: "apps/v1", resources }),
        { qps: -1 },
      );
      const client = new t.student.discovery.DiscoveryClient(scene.config);
      const found = await scene.call("restMapping(apps/v1 Deployment)", () =>
        client.restMapping({ group: "apps", version: "v1", kind: "Deployment" }),
      );
      const { resource, namespaced } =
        "value" in found
          ? (found.value as { resource: { resource: string }; namespaced: boolean })
          : { resource: { resource: String(shown(found)) }, namespaced: false };
      t.expect([scene.lines, resource.resource, namespaced], {
        en: "The request, the resource for Deployment, and whether it is namespaced",
        zh: "发出的请求，Deployment 对应的资源，以及它是否属于命名空间",
      }).toEqual([["GET /apis/apps/v1"], "deployments", true]);
      const missing = await scene.call("restMapping(apps/v1 Scale)", () =>
        client.restMapping({ group: "apps", version: "v1", kind: "Scale" }),
      );
      t.expect(shown(missing), {
        en: "The error for Scale, which exists only as a subresource",
        zh: "Scale 只作为子资源存在：restMapping() 的错误",
      }).toBe('no matches for kind "Scale" in version "apps/v1"');
      t.expect(
        "error" in missing && missing.error instanceof t.student.discovery.NoKindMatchError,
        {
          en: "Whether the error for Scale is a NoKindMatchError",
          zh: "Scale 的错误是否是 NoKindMatchError",
        },
      ).toBe(true);

      const node = { name: "nodes", singularName: "node", namespaced: false, kind: "Node", verbs };
      let response = json({
        groupVersion: "v1",
        resources: [{ ...node, name: "nodepools", kind: "NodePool" }, node],
      });
      const core = new Scene(t, () => response);
      const kind = { group: "", version: "v1", kind: "Node" };
      const mapNode = () =>
        core.call("restMapping(v1 Node)", () =>
          new t.student.discovery.DiscoveryClient(core.config).restMapping({ ...kind }),
        );
      const mapping = shown(await mapNode());
      t.expect(core.lines, {
        en: "The request for a kind of the core group",
        zh: "查找核心组的 kind 时发出的请求",
      }).toEqual(["GET /api/v1"]);
      t.expect(mapping, {
        en: "restMapping for Node, which is listed after NodePool",
        zh: "Node 排在 NodePool 之后，它的 restMapping",
      }).toEqual({
        resource: { group: "", version: "v1", resource: "nodes" },
        groupVersionKind: kind,
        namespaced: false,
        apiResource: node,
      });
      t.expect("value" in found && (found.value as { resource: unknown }).resource, {
        en: "The group, version and resource for Deployment",
        zh: "Deployment 对应的组、版本和资源",
      }).toEqual({ group: "apps", version: "v1", resource: "deployments" });
      response = failure(500, "InternalError");
      t.expect(shown(await mapNode()), {
        en: "The error of restMapping when the server answers 500. It does not mean that the kind is unknown",
        zh: "服务端返回 500 时 restMapping 的错误。这并不表示没有这个 kind",
      }).toBe("InternalError (500)");
    },
  );
}
