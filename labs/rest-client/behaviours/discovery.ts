import { frozen } from "@/labs/world/testing/given";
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
        en: "serverGroups() should return the core group from /api, followed by the groups from /apis",
        zh: "serverGroups() 应先返回 /api 的核心组，再返回 /apis 的各组",
      }).toEqual(["core: v1", "apps: apps/v1"]);
      t.expect(await names(serve(() => failure(403, "Forbidden"))), {
        en: "If /api is forbidden, serverGroups() should still return the groups from /apis",
        zh: "无权访问 /api 时，serverGroups() 仍应返回 /apis 的各组",
      }).toEqual(["apps: apps/v1"]);
      t.expect(await names(serve(() => failure(500, "InternalError"))), {
        en: "If /api fails with a 500, serverGroups() should reject",
        zh: "/api 返回 500 时，serverGroups() 应抛出错误",
      }).toBe("InternalError (500)");
      t.expect(await names(serve(() => json({ versions: ["v1", "v2"] }))), {
        en: "If /api lists two versions, the core group should have both",
        zh: "/api 列出两个版本时，核心组应包含这两个版本",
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
          en: `${path} responded with ${code}. serverGroups() should treat 403 and 404 as empty, and reject on other errors`,
          zh: `${path} 返回了 ${code}。serverGroups() 应把 403 和 404 当作空结果，遇到其他错误则抛出`,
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
        client.restMapping(frozen({ group: "apps", version: "v1", kind: "Deployment" })),
      );
      const { resource, namespaced } =
        "value" in found
          ? (found.value as { resource: { resource: string }; namespaced: boolean })
          : { resource: { resource: String(shown(found)) }, namespaced: false };
      t.expect(
        { requests: scene.lines, resource: resource.resource, namespaced },
        {
          en: "restMapping for Deployment should query apps/v1 and find the namespaced resource deployments",
          zh: "查找 Deployment 时，restMapping 应请求 apps/v1，并找到属于命名空间的资源 deployments",
        },
      ).toEqual({ requests: ["GET /apis/apps/v1"], resource: "deployments", namespaced: true });

      const missing = await scene.call("restMapping(apps/v1 Scale)", () =>
        client.restMapping(frozen({ group: "apps", version: "v1", kind: "Scale" })),
      );
      t.expect(shown(missing), {
        en: "Scale exists only as a subresource, so restMapping should reject",
        zh: "Scale 只作为子资源存在，restMapping 应报错",
      }).toBe('no matches for kind "Scale" in version "apps/v1"');
      t.expect(
        "error" in missing && missing.error instanceof t.student.discovery.NoKindMatchError,
        {
          en: "The error for Scale should be a NoKindMatchError",
          zh: "查找 Scale 的错误应是 NoKindMatchError",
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
          new t.student.discovery.DiscoveryClient(core.config).restMapping(frozen({ ...kind })),
        );

      const mapping = shown(await mapNode());
      t.expect(core.lines, {
        en: "For a kind in the core group, restMapping should query /api/v1",
        zh: "查找核心组的 kind 时，restMapping 应请求 /api/v1",
      }).toEqual(["GET /api/v1"]);
      t.expect(mapping, {
        en: "restMapping for Node should match the kind exactly, even though NodePool is listed first",
        zh: "即使 NodePool 排在前面，restMapping 也应精确匹配 Node",
      }).toEqual({
        resource: { group: "", version: "v1", resource: "nodes" },
        groupVersionKind: kind,
        namespaced: false,
        apiResource: node,
      });
      t.expect("value" in found && (found.value as { resource: unknown }).resource, {
        en: "The mapping for Deployment should include its group, version and resource",
        zh: "Deployment 的映射结果应包含组、版本和资源",
      }).toEqual({ group: "apps", version: "v1", resource: "deployments" });

      response = failure(500, "InternalError");
      t.expect(shown(await mapNode()), {
        en: "If the server responds with 500, restMapping should reject with that error instead of reporting an unknown kind",
        zh: "服务端返回 500 时，restMapping 应抛出该错误，而不是报告 kind 不存在",
      }).toBe("InternalError (500)");
    },
  );
}
