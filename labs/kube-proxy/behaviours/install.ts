import {
  clusterIP,
  inNamespace,
  ProxiedNode,
  service,
  slice,
  web1,
  web2,
  web3,
} from "./proxied-node";
import type { Builder } from "./student";

export function installTests(lab: Builder): void {
  lab.test(
    "updates.rules",
    {
      en: "After a sync, the kernel has the rules for all Services",
      zh: "同步之后，内核里有全部 Service 的规则",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      proxied
        .hear(slice("web-a", "web", [web1]), service("web"), slice("web-b", "web", [web2]))
        .sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: 'The Proxier received the slice web-a (with the endpoint web-1), then the Service "web", then the slice web-b (with web-2). After a sync, the Service should forward to both endpoints',
        zh: "Proxier 依次收到 EndpointSlice web-a（含端点 web-1）、Service web 和 EndpointSlice web-b（含端点 web-2）。同步之后，该 Service 应能转发到两个端点",
      }).toBe("to web-1, web-2");
      proxied.loses("EndpointSlice", "web-a").sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: "The slice web-a was deleted, so the Service should forward only to web-2",
        zh: "EndpointSlice web-a 已删除，Service 应只转发到 web-2",
      }).toBe("to web-2");
      proxied.loses("Service", "web").sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: "The Service was deleted, so its address should have no rules",
        zh: "Service 已删除，它的地址不应再有规则",
      }).toBe("none");
    },
  );

  lab.test(
    "updates.handover",
    {
      en: "An address that moves from one Service to another keeps working",
      zh: "地址从一个 Service 转给另一个之后，仍然可用",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      proxied.hear(service("old"), slice("old-a", "old", [web1])).sync();
      proxied
        .hear(slice("new-a", "new", [web2]))
        .loses("Service", "old")
        .hear(service("new"));
      proxied.sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: 'Between two syncs, the Service "old" was deleted and the Service "new" took over its cluster IP. That address should now forward to web-2, the endpoint of "new"',
        zh: "两次同步之间，Service old 被删除，Service new 接手了它的集群 IP。该地址现在应转发到 new 的端点 web-2",
      }).toBe("to web-2");
    },
  );

  lab.test(
    "updates.slices",
    {
      en: "The rules follow slices that are added, changed and deleted",
      zh: "EndpointSlice 的新增、修改和删除都会反映到规则里",
    },
    (t) => {
      const proxied = new ProxiedNode(t);

      const expectFate = (en: string, zh: string, expected: string) => {
        proxied.sync();
        t.expect(proxied.scene.fate("shop", clusterIP), {
          en: `${en}. After the next sync, a packet to the Service "web" was handled incorrectly`,
          zh: `${zh}。同步之后，发往 Service web 的包处理有误`,
        }).toBe(expected);
      };

      proxied.loses("EndpointSlice", "unknown").loses("Service", "unknown").hear(service("web"));
      expectFate("The Service web has no slice yet", "Service web 还没有 EndpointSlice", "reject");

      proxied.hear(slice("web-a", "web", [web1]));
      expectFate(
        "The new slice web-a (web-1) arrived",
        "新的 EndpointSlice web-a（web-1）到达",
        "to web-1",
      );

      proxied.hear(slice("web-ab", "web", [web2]), slice("web", "web", [web1]));
      expectFate(
        "The slices web-ab (web-2) and web (also web-1) were added",
        "又增加了 EndpointSlice web-ab（web-2）和 web（也是 web-1）",
        "to web-1, web-2",
      );

      proxied.loses("EndpointSlice", "web-a");
      expectFate(
        "Of the slices web-a, web-ab and web, only web-a was deleted",
        "web-a、web-ab、web 三个 EndpointSlice 中只删除了 web-a",
        "to web-1, web-2",
      );

      proxied.hear(slice("web", "web", [web3]));
      expectFate(
        "In the slice web, web-3 replaced web-1",
        "EndpointSlice web 里的 web-1 换成了 web-3",
        "to web-2, web-3",
      );

      proxied.loses("EndpointSlice", "web").loses("EndpointSlice", "web-ab");
      expectFate("All slices were deleted", "所有 EndpointSlice 都被删除", "reject");

      proxied.hear(slice("web-a", "web", [web1]));
      expectFate(
        "The slice web-a (web-1) was created again",
        "重新创建了 EndpointSlice web-a（web-1）",
        "to web-1",
      );

      proxied.loses("Service", "web");
      expectFate(
        "The Service was deleted, but its slice was not",
        "Service 被删除，它的 EndpointSlice 还在",
        "none",
      );

      proxied.hear(service("web"));
      expectFate(
        "The same Service was created again, and its slice web-a (web-1) is still there",
        "重新创建了同一个 Service，它的 EndpointSlice web-a（web-1）一直都在",
        "to web-1",
      );
    },
  );

  lab.test(
    "updates.namespaces",
    {
      en: "A slice belongs to the Service in its own namespace",
      zh: "EndpointSlice 只属于同一命名空间里的 Service",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const other = "default-2";
      const fates = () => ({
        default: proxied.scene.fate("shop", clusterIP),
        [other]: proxied.scene.fate("shop", "10.96.0.26"),
      });
      proxied
        .hear(
          service("web"),
          slice("web-a", "web", [web1]),
          inNamespace(other, service("web", "10.96.0.26")),
          inNamespace(other, slice("web-a", "web", [web2])),
        )
        .sync();
      t.expect(fates(), {
        en: 'The namespaces "default" and "default-2" each have a Service "web" and a slice web-a. Each Service should use only the slice in its own namespace: web-1 in "default", and web-2 in "default-2"',
        zh: "命名空间 default 和 default-2 各有一个 Service web 和 EndpointSlice web-a。每个 Service 应只使用同一命名空间里的 EndpointSlice：default 里是 web-1，default-2 里是 web-2",
      }).toEqual({ default: "to web-1", [other]: "to web-2" });
      proxied
        .loses("EndpointSlice", "web-a")
        .loses("Service", "web")
        .hear(inNamespace(other, slice("web-b", "web", [web3])))
        .sync();
      t.expect(fates(), {
        en: 'The Service and the slice in the namespace "default" were deleted, and "default-2" got a second slice with the endpoint web-3. Only the Service in "default-2" should still have rules',
        zh: "default 里的 Service 和 EndpointSlice 已删除，default-2 里多了一个 EndpointSlice（含端点 web-3）。应只有 default-2 里的 Service 还有规则",
      }).toEqual({ default: "none", [other]: "to web-2, web-3" });
    },
  );

  lab.test(
    "updates.owner",
    {
      en: "A slice's service-name label must match the Service's name exactly",
      zh: "EndpointSlice 属于哪个 Service，只看标签的完整取值",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const fates = () => ({
        web: proxied.scene.fate("shop", clusterIP),
        "web-v2": proxied.scene.fate("shop", "10.96.0.26"),
      });
      const unlabeled = {
        ...slice("web-c", "web", [web3]),
        metadata: { namespace: "default", name: "web-c" },
      };
      proxied
        .hear(
          service("web-v2", "10.96.0.26"),
          service("web"),
          slice("manual", "web", [web1]),
          slice("web-v2-a", "web-v2", [web2]),
          slice("my-web-a", "my-web", [web3]),
          unlabeled,
        )
        .sync();
      t.expect(fates(), {
        en: 'The slice "manual" (endpoint web-1) is labeled for the Service "web", and the slice "web-v2-a" (endpoint web-2) for the Service "web-v2". The endpoint web-3 is only in a slice labeled "my-web" and in one without labels, so neither Service should use it',
        zh: "EndpointSlice manual（含端点 web-1）的标签是 web，web-v2-a（含端点 web-2）的标签是 web-v2。web-3 只出现在标签为 my-web 和没有标签的 EndpointSlice 里，两个 Service 都不应使用它",
      }).toEqual({ web: "to web-1", "web-v2": "to web-2" });
      proxied.hear(slice("manual", "web-v2", [web1])).sync();
      t.expect(fates(), {
        en: 'The label of the slice "manual" (endpoint web-1) changed from "web" to "web-v2". The rules of both Services should be updated',
        zh: "EndpointSlice manual（web-1）的标签从 web 改成了 web-v2，两个 Service 的规则都应更新",
      }).toEqual({ web: "reject", "web-v2": "to web-1, web-2" });
      proxied.loses("EndpointSlice", "manual").loses("Service", "web").sync();
      t.expect(fates(), {
        en: 'The slice "manual" (now labeled "web-v2") and the Service "web" were deleted. The Service "web" should have no rules, and "web-v2" should forward only to web-2',
        zh: "EndpointSlice manual（标签已是 web-v2）和 Service web 已删除。web 不应再有规则，web-v2 应只转发到 web-2",
      }).toEqual({ web: "none", "web-v2": "to web-2" });
    },
  );

  lab.test(
    "updates.ports",
    {
      en: "Each Service port forwards to its own target port",
      zh: "Service 的每个端口转发到各自的目标端口",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const ports = [
        { name: "http", port: 53 },
        { name: "dns", port: 53, protocol: "UDP" as const },
      ];
      proxied.hear(service("web", clusterIP, { ports }), slice("web-a", "web", [web1])).sync();
      for (const [protocol, target] of [
        ["TCP", 8080],
        ["UDP", 5353],
      ] as const) {
        t.expect(proxied.scene.connect("shop", clusterIP, 53, { protocol }).flow.endpoint?.port, {
          en: `The Service forwards TCP port 53 to 8080 and UDP port 53 to 5353. A ${protocol} packet reached the wrong port on the pod`,
          zh: `Service 把 TCP 53 端口转发到 8080，把 UDP 53 端口转发到 5353。${protocol} 包到达了错误的 Pod 端口`,
        }).toBe(target);
      }
      proxied
        .hear({ ...slice("web-a", "web", [web1]), ports: [{ name: "http", port: 808 }] })
        .sync();
      t.expect(proxied.scene.connect("shop", clusterIP, 53).flow.endpoint?.port, {
        en: "The slice's TCP port changed from 8080 to 808, and its pods stayed the same. A new connection should reach the new port",
        zh: "EndpointSlice 的 TCP 端口从 8080 改为 808，Pod 不变。新连接应到达新端口",
      }).toBe(808);
    },
  );

  lab.test(
    "updates.swap",
    {
      en: "Two Services can swap their addresses between two syncs",
      zh: "两次同步之间，两个 Service 可以互换地址",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const first = "192.0.2.1";
      const second = "192.0.2.10";
      const a = (ip: string) => service("a", "10.96.0.1", { externalIPs: [ip] });
      const b = (ip: string) => service("b", "10.96.0.2", { externalIPs: [ip] });
      const fates = () => ({
        [first]: proxied.scene.fate("client", first),
        [second]: proxied.scene.fate("client", second),
      });
      proxied
        .hear(a(first), b(second), slice("a-1", "a", [web1]), slice("b-1", "b", [web2]))
        .sync();
      proxied.hear(a(second), b(first)).sync();
      t.expect(fates(), {
        en: `The Services "a" (endpoint web-1) and "b" (endpoint web-2) swapped their external IPs, so "b" now has ${first} and "a" has ${second}. Each address should forward to its new Service`,
        zh: `Service a（web-1）和 b（web-2）互换了外部 IP，现在 b 使用 ${first}，a 使用 ${second}。两个地址都应转发到各自的新 Service`,
      }).toEqual({ [first]: "to web-2, masqueraded", [second]: "to web-1, masqueraded" });
      proxied.loses("Service", "a").hear(b(second)).sync();
      proxied.loses("EndpointSlice", "a-1").sync();
      t.expect(fates(), {
        en: `The Service "a" was deleted, and "b" moved to its address ${second}. One sync later, the slice of "a" was deleted too. Only ${second} should have rules, and they should forward to web-2`,
        zh: `Service a 被删除，b 改用了它的地址 ${second}。同步一次之后，a 的 EndpointSlice 也被删除。应只有 ${second} 还有规则，且转发到 web-2`,
      }).toEqual({ [first]: "none", [second]: "to web-2, masqueraded" });
    },
  );
}
