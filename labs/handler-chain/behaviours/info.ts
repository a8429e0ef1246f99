import type { RequestInfo } from "@reconcile/api";
import type { Builder, Context } from "./student";

type Shown = "verb" | "apiGroup" | "apiVersion" | "namespace" | "resource" | "subresource" | "name";

function expectInfo(
  t: Context,
  method: string,
  url: string,
  expected: Partial<
    Pick<
      RequestInfo,
      | Shown
      | "isResourceRequest"
      | "fieldSelector"
      | "labelSelector"
      | "apiPrefix"
      | "parts"
      | "path"
    >
  >,
): void {
  const info = t.student.request_info.requestInfoOf({ method, url, headers: {} });
  const seen: unknown = Object.fromEntries(
    Object.keys(expected).map((field) => [field, info[field as Shown]]),
  );
  t.expect(seen, {
    en: `requestInfoOf returned the wrong fields for ${method} ${url}`,
    zh: `requestInfoOf 对 ${method} ${url} 的解析结果不对`,
  }).toEqual(expected);
}

export function infoTests(lab: Builder): void {
  lab.test(
    "info.object",
    {
      en: "Group, version, namespace, resource and name are read from the path",
      zh: "从路径读出组、版本、命名空间、资源和名称",
    },
    (t) => {
      expectInfo(t, "GET", "/api/v1/namespaces/default/pods/web", {
        isResourceRequest: true,
        apiPrefix: "api",
        apiGroup: "",
        apiVersion: "v1",
        namespace: "default",
        resource: "pods",
        name: "web",
      });
      expectInfo(t, "GET", "/apis/apps/v1/namespaces/shop/deployments/web", {
        isResourceRequest: true,
        apiPrefix: "apis",
        apiGroup: "apps",
        apiVersion: "v1",
        namespace: "shop",
        resource: "deployments",
        name: "web",
      });
      expectInfo(t, "GET", "/api/v1/nodes/n1", { namespace: "", resource: "nodes", name: "n1" });
      expectInfo(t, "GET", "/apis/storage.k8s.io/v1beta1/storageclasses?limit=5", {
        isResourceRequest: true,
        path: "/apis/storage.k8s.io/v1beta1/storageclasses",
        apiGroup: "storage.k8s.io",
        apiVersion: "v1beta1",
        resource: "storageclasses",
      });
    },
  );

  lab.test(
    "info.not-a-resource",
    {
      en: "Other paths are non-resource requests, whose verb is the lowercase method",
      zh: "其他路径是非资源请求，动词是小写的方法名",
    },
    (t) => {
      expectInfo(t, "GET", "/healthz", { isResourceRequest: false, verb: "get", resource: "" });
      expectInfo(t, "GET", "/apis/apps/v1", {
        isResourceRequest: false,
        verb: "get",
        resource: "",
      });
      expectInfo(t, "POST", "/api/v1", { isResourceRequest: false, verb: "post", resource: "" });
      expectInfo(t, "GET", "/metrics/api/v1/pods", {
        isResourceRequest: false,
        verb: "get",
        resource: "",
      });
      expectInfo(t, "HEAD", "/healthz?watch=true", { path: "/healthz", verb: "head", parts: [] });
      for (const url of ["/", "/api", "/apis/apps", "/apis/apps/v1", "/apiserver/apps/v1/pods"])
        expectInfo(t, "DELETE", url, { isResourceRequest: false, verb: "delete", path: url });
    },
  );

  lab.test(
    "info.verbs",
    { en: "The HTTP method determines the verb", zh: "HTTP 方法决定动词" },
    (t) => {
      for (const [method, verb] of [
        ["GET", "get"],
        ["HEAD", "get"],
        ["PUT", "update"],
        ["PATCH", "patch"],
        ["DELETE", "delete"],
      ] as const) {
        expectInfo(t, method, "/api/v1/namespaces/default/pods/web", { verb, name: "web" });
      }
      expectInfo(t, "POST", "/api/v1/namespaces/default/pods", { verb: "create", name: "" });
    },
  );

  lab.test(
    "info.collection",
    {
      en: "Without a name, a GET is a list or a watch, and a DELETE is a deletecollection",
      zh: "没有名称时，GET 是 list 或 watch，DELETE 是 deletecollection",
    },
    (t) => {
      expectInfo(t, "GET", "/api/v1/namespaces/default/pods", {
        verb: "list",
        namespace: "default",
      });
      expectInfo(t, "GET", "/api/v1/pods?watch=true", { verb: "watch", namespace: "" });
      expectInfo(t, "GET", "/api/v1/pods?watch=1&resourceVersion=7", { verb: "watch" });
      expectInfo(t, "GET", "/api/v1/pods?watch=false", { verb: "list" });
      expectInfo(t, "GET", "/api/v1/namespaces/default/pods/web?watch=true", {
        verb: "get",
        name: "web",
      });
      expectInfo(t, "DELETE", "/api/v1/namespaces/default/pods", { verb: "deletecollection" });
      expectInfo(t, "DELETE", "/api/v1/namespaces/default/pods?fieldSelector=metadata.name%3Dweb", {
        verb: "deletecollection",
        name: "",
      });
      expectInfo(t, "GET", "/api/v1/pods?watch=0", { verb: "list" });
      for (const value of ["yes", ""])
        expectInfo(t, "GET", `/api/v1/pods?watch=${value}`, { verb: "watch" });
      expectInfo(t, "GET", "/api/v1/pods?allowWatchBookmarks=true", { verb: "list" });
      expectInfo(t, "POST", "/api/v1/nodes?watch=true", { verb: "create" });
      expectInfo(t, "DELETE", "/api/v1/nodes?watch=true", { verb: "deletecollection" });
    },
  );

  lab.test(
    "info.subresource",
    { en: "The segment after the name is the subresource", zh: "名称后面的一段是子资源" },
    (t) => {
      expectInfo(t, "PUT", "/api/v1/namespaces/default/pods/web/status", {
        resource: "pods",
        name: "web",
        subresource: "status",
      });
      expectInfo(t, "GET", "/api/v1/namespaces/default/pods/web/proxy/healthz/ready", {
        resource: "pods",
        name: "web",
        subresource: "proxy",
        parts: ["pods", "web", "proxy", "healthz", "ready"],
      });
      expectInfo(t, "PATCH", "/api/v1/nodes/n1/status", {
        namespace: "",
        name: "n1",
        subresource: "status",
        parts: ["nodes", "n1", "status"],
      });
      expectInfo(t, "GET", "/api/v1/namespaces/status/pods/status", {
        namespace: "status",
        resource: "pods",
        name: "status",
        subresource: "",
      });
    },
  );

  lab.test(
    "info.namespaces",
    {
      en: "A namespace is itself an object, with its own subresources",
      zh: "命名空间本身也是对象，有自己的子资源",
    },
    (t) => {
      expectInfo(t, "GET", "/api/v1/namespaces", {
        verb: "list",
        resource: "namespaces",
        namespace: "",
        name: "",
      });
      expectInfo(t, "GET", "/api/v1/namespaces/shop", {
        verb: "get",
        resource: "namespaces",
        namespace: "shop",
        name: "shop",
      });
      expectInfo(t, "PUT", "/api/v1/namespaces/shop/finalize", {
        verb: "update",
        resource: "namespaces",
        namespace: "shop",
        name: "shop",
        subresource: "finalize",
      });
      expectInfo(t, "PUT", "/api/v1/namespaces/shop/status", {
        resource: "namespaces",
        subresource: "status",
      });
      expectInfo(t, "GET", "/api/v1/namespaces/shop/pods", {
        resource: "pods",
        namespace: "shop",
        name: "",
      });
      expectInfo(t, "DELETE", "/api/v1/namespaces/shop", {
        verb: "delete",
        parts: ["namespaces", "shop"],
      });
      expectInfo(t, "GET", "/api/v1/nodes/namespaces/status", { namespace: "", resource: "nodes" });
    },
  );

  lab.test(
    "info.selectors",
    {
      en: "A list or watch with a metadata.name field selector takes its name from the selector",
      zh: "list 或 watch 带有 metadata.name 字段选择器时，名称取自该选择器",
    },
    (t) => {
      expectInfo(
        t,
        "GET",
        "/api/v1/pods?fieldSelector=metadata.name%3Dweb&labelSelector=app%3Dweb",
        { verb: "list", name: "web", fieldSelector: "metadata.name=web", labelSelector: "app=web" },
      );
      expectInfo(t, "GET", "/api/v1/pods?watch=true&fieldSelector=metadata.name%3Dweb", {
        verb: "watch",
        name: "web",
      });
      expectInfo(t, "GET", "/api/v1/pods?fieldSelector=spec.nodeName%3Dn1", {
        verb: "list",
        name: "",
        fieldSelector: "spec.nodeName=n1",
      });
      expectInfo(t, "GET", "/api/v1/pods?fieldSelector=metadata.name%3D..%2Fsecrets", {
        verb: "list",
        name: "",
      });
      for (const [selector, name] of [
        ["metadata.name!=web", ""],
        ["metadata.namespace=shop", ""],
        ["spec.metadata.name=web", ""],
      ] as const) {
        expectInfo(t, "GET", `/api/v1/pods?fieldSelector=${selector.replaceAll("=", "%3D")}`, {
          name,
        });
      }
      const both = "fieldSelector=metadata.name%3Ddb&labelSelector=app%3Ddb";
      for (const [method, url] of [
        ["GET", `/api/v1/nodes?watch=true&${both}`],
        ["DELETE", `/api/v1/nodes?${both}`],
      ] as const)
        expectInfo(t, method, url, { fieldSelector: "metadata.name=db", labelSelector: "app=db" });
      expectInfo(t, "GET", `/api/v1/nodes/n1?${both}`, {
        verb: "get",
        name: "n1",
        fieldSelector: "",
        labelSelector: "",
      });
      expectInfo(t, "GET", "/api/v1/pods?labelSelector=metadata.name%3Dweb", {
        name: "",
        fieldSelector: "",
      });
    },
  );

  lab.test(
    "info.watch-in-path",
    { en: "Legacy paths put watch before the resource", zh: "旧式路径把 watch 写在资源前面" },
    (t) => {
      expectInfo(t, "GET", "/api/v1/watch/pods", { verb: "watch", resource: "pods", name: "" });
      expectInfo(t, "GET", "/api/v1/watch/namespaces/default/pods", {
        verb: "watch",
        namespace: "default",
        resource: "pods",
      });
      expectInfo(t, "GET", "/api/v1/watch", { isResourceRequest: false, verb: "get" });
      expectInfo(t, "GET", "/apis/apps/v1/watch/namespaces/shop/deployments/web/status", {
        verb: "watch",
        apiGroup: "apps",
        namespace: "shop",
        name: "web",
        subresource: "status",
        parts: ["deployments", "web", "status"],
      });
      expectInfo(t, "GET", "/apis/apps/v1/watch", { isResourceRequest: false, verb: "get" });
      expectInfo(t, "GET", "/api/v1/namespaces/watch/pods/watch", {
        verb: "get",
        namespace: "watch",
        name: "watch",
      });
    },
  );
}
