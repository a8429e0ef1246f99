import type { ServiceSpec } from "@reconcile/api";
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
import { backend } from "./scene";
import type { Builder } from "./student";

export function updateTests(lab: Builder): void {
  lab.test(
    "updates.rules",
    {
      en: "After a sync the kernel has the rules of all Services",
      zh: "同步之后，内核里有全部 Service 的规则",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      proxied
        .hear(slice("web-a", "web", [web1]), service("web"), slice("web-b", "web", [web2]))
        .sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: "The Proxier heard of the slice web-a (web-1), the Service web and the slice web-b (web-2), in this order. A packet to the Service",
        zh: "Proxier 依次收到 EndpointSlice web-a（web-1）、Service web、EndpointSlice web-b（web-2）。发往该 Service 的包",
      }).toBe("to web-1, web-2");
      proxied.loses("EndpointSlice", "web-a").sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: "The slice web-a was deleted",
        zh: "EndpointSlice web-a 被删除",
      }).toBe("to web-2");
      proxied.loses("Service", "web").sync();
      t.expect(proxied.scene.fate("shop", clusterIP), {
        en: "The Service was deleted. Nothing answers at its address any more",
        zh: "Service 被删除，它的地址不再有任何规则",
      }).toBe("none");
    },
  );

  lab.test(
    "updates.cost",
    {
      en: "Changing one Service costs the same with 2 Services as with 200",
      zh: "一个 Service 变化的代价，不随 Service 总数增长",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      for (let i = 1; i <= 200; i++)
        proxied.hear(service(`s${i}`, `10.96.1.${i}`), slice(`s${i}-a`, `s${i}`, [web1, web2]));
      t.expect(proxied.sync().length, {
        en: "200 Services with a cluster IP each. Rules written by the first sync",
        zh: "200 个 Service，各有一个集群 IP。第一次同步写入的规则数",
      }).toBe(200);
      proxied.hear(slice("s42-a", "s42", [web1]), slice("s42-a", "s42", [web1, web3]));
      t.expect(proxied.sync(), {
        en: "The endpoints of s42 (10.96.1.42) changed twice. What the next sync writes. A cluster with thousands of Services changes all the time",
        zh: "s42（10.96.1.42）的端点变化了两次。下一次同步写入的内容。有几千个 Service 的集群时刻都在变化",
      }).toEqual(["set TCP 10.96.1.42:80"]);
      t.expect(proxied.sync(), {
        en: "Nothing has happened since. What one more sync writes",
        zh: "此后没有任何变化。再同步一次写入的内容",
      }).toEqual([]);
    },
  );

  lab.test(
    "updates.same",
    {
      en: "If a change makes no difference to packets, nothing is written",
      zh: "对包没有影响的变化，不写入任何规则",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      proxied.hear(
        service("web"),
        slice("web-a", "web", [web1, web2]),
        slice("web-b", "web", [web3]),
      );
      proxied.sync();
      proxied.hear(slice("web-a", "web", [web1, web2], { "example.com/note": "seen" }));
      t.expect(proxied.sync(), {
        en: "The slice web-a got an annotation. What the sync writes",
        zh: "EndpointSlice web-a 多了一个注解。同步写入的内容",
      }).toEqual([]);
      proxied.hear(slice("web-b", "web", [web2, web3]), slice("web-a", "web", [web1]));
      t.expect(proxied.sync(), {
        en: "web-2 moved from the slice web-a to the slice web-b. What the sync writes",
        zh: "web-2 从 EndpointSlice web-a 移到了 web-b。同步写入的内容",
      }).toEqual([]);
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
        en: "Before one sync, the Proxier heard: a slice of the Service new, the Service old is gone, the Service new has its cluster IP. A packet to that address",
        zh: "两次同步之间，Proxier 依次收到：属于 Service new 的 EndpointSlice；Service old 被删除；Service new 创建，使用同一个集群 IP。发往该地址的包",
      }).toBe("to web-2");
    },
  );

  lab.test(
    "updates.udp",
    {
      en: "UDP packets are no longer sent to a pod that is gone",
      zh: "UDP 包不会继续发往已经消失的 Pod",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const ports = [
        { name: "http", port: 80 },
        { name: "dns", port: 53, protocol: "UDP" as const },
      ];
      proxied.hear(service("web", clusterIP, { ports }), slice("web-a", "web", [web1])).sync();
      const { scene } = proxied;
      const reached = (protocol: "TCP" | "UDP") => {
        const port = protocol === "UDP" ? 53 : 80;
        const { flow } = scene.connect("shop", clusterIP, port, { protocol, sourcePort: 5000 });
        return scene.nameOf(flow.endpoint?.ip ?? flow.verdict);
      };
      reached("UDP");
      reached("TCP");
      const ending = backend("web-1", "node-1", "ending");
      scene.become("web-1", "ending");
      proxied.hear(slice("web-a", "web", [ending, web2])).sync();
      t.expect(reached("UDP"), {
        en: "A client sends DNS queries from one port, so to the kernel it is one connection. Its endpoint web-1 is terminating, and still serves. Where the next query goes",
        zh: "客户端从同一个端口发送 DNS 查询，在内核看来这是同一个连接。它的端点 web-1 正在终止，但仍能服务。下一个查询发往",
      }).toBe("web-1");
      scene.become("web-1", "gone");
      proxied.hear(slice("web-a", "web", [web2])).sync();
      t.expect(reached("UDP"), {
        en: "web-1 is gone, and web-2 is there. Where the next query goes. The kernel does not look at the rules again for a connection that it knows, and UDP has no end of a connection",
        zh: "web-1 已经消失，现在有 web-2。下一个查询发往。对已知的连接，内核不再查看规则，而 UDP 没有连接结束的标志",
      }).toBe("web-2");
      t.expect(reached("TCP"), {
        en: "A TCP connection to web-1 is left alone: client and kernel learn by themselves that it has ended",
        zh: "到 web-1 的 TCP 连接不用处理：客户端和内核自己会发现它已结束",
      }).toBe("web-1");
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
          en: `${en}. A packet to web after the next sync`,
          zh: `${zh}。同步之后发往 web 的包`,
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
        en: "The namespaces default and default-2 each have a Service web and a slice web-a, with web-1 in default and web-2 in default-2. The label names a Service in the slice's own namespace. Packets to the two Services",
        zh: "命名空间 default 和 default-2 各有一个 Service web 和 EndpointSlice web-a，端点分别是 web-1 和 web-2。标签指的是同一命名空间里的 Service。发往这两个 Service 的包",
      }).toEqual({ default: "to web-1", [other]: "to web-2" });
      proxied
        .loses("EndpointSlice", "web-a")
        .loses("Service", "web")
        .hear(inNamespace(other, slice("web-b", "web", [web3])))
        .sync();
      t.expect(fates(), {
        en: "The Service and the slice in default were deleted, and default-2 got a second slice (web-3). Packets to the two addresses",
        zh: "default 里的 Service 和 EndpointSlice 被删除，default-2 里多了一个 EndpointSlice（web-3）。发往这两个地址的包",
      }).toEqual({ default: "none", [other]: "to web-2, web-3" });
    },
  );

  lab.test(
    "updates.owner",
    {
      en: "Only the label's exact value says which Service a slice belongs to",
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
        en: "The slice manual (web-1) is labeled web, and web-v2-a (web-2) is labeled web-v2. web-3 is in a slice labeled my-web and in one without labels. Packets to the Services web and web-v2",
        zh: "EndpointSlice manual（web-1）的标签是 web，web-v2-a（web-2）的标签是 web-v2。web-3 在另外两个 EndpointSlice 里，一个标签是 my-web，一个没有标签。发往 Service web 和 web-v2 的包",
      }).toEqual({ web: "to web-1", "web-v2": "to web-2" });
      proxied.hear(slice("manual", "web-v2", [web1])).sync();
      t.expect(fates(), {
        en: "The label of the slice manual (web-1) changed from web to web-v2. That changes both Services. Packets to them",
        zh: "EndpointSlice manual（web-1）的标签从 web 改成了 web-v2，两个 Service 都受影响。发往它们的包",
      }).toEqual({ web: "reject", "web-v2": "to web-1, web-2" });
      proxied.loses("EndpointSlice", "manual").loses("Service", "web").sync();
      t.expect(fates(), {
        en: "The slice manual (now labeled web-v2) and the Service web were deleted. Packets to the two addresses",
        zh: "EndpointSlice manual（标签已是 web-v2）和 Service web 被删除。发往这两个地址的包",
      }).toEqual({ web: "none", "web-v2": "to web-2" });
    },
  );

  lab.test(
    "updates.addresses",
    {
      en: "A sync writes exactly the addresses that were added, changed or removed",
      zh: "同步只写入新增、变化和删除的那些地址",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      const http = { name: "http", port: 80 };
      const ports = [http, { name: "admin", port: 8080 }];
      proxied
        .hear(
          service("api", "10.96.0.250"),
          service("web", clusterIP, { ports }),
          slice("web-a", "web", [web1]),
        )
        .sync();
      const [short, long, external] = [
        "TCP 10.96.0.25:80",
        "TCP 10.96.0.25:8080",
        "TCP 10.96.0.2:80",
      ];
      let before: Partial<ServiceSpec> = { ports };
      const changes: [spec: Partial<ServiceSpec>, writes: string[]][] = [
        [{ ports: [http] }, [`delete ${long}`]],
        [{ ports }, [`set ${long}`]],
        [{ ports: ports.slice(1) }, [`delete ${short}`]],
        [
          { ports: [http], externalIPs: ["10.96.0.2"] },
          [`delete ${long}`, `set ${short}`, `set ${external}`],
        ],
        [
          { ports: [http], externalIPs: ["10.96.0.2"], sessionAffinity: "ClientIP" },
          [`set ${short}`, `set ${external}`],
        ],
        [
          {
            ports: [http],
            externalIPs: ["10.96.0.2"],
            sessionAffinity: "ClientIP",
            selector: { app: "web" },
          },
          [],
        ],
        [{ type: "ExternalName" }, [`delete ${short}`, `delete ${external}`]],
        [{ type: "ExternalName", externalName: "example.com" }, []],
        [{ clusterIPs: [clusterIP, "fd00:96::a"] }, [`set ${short}`, "set TCP [fd00:96::a]:80"]],
      ];
      for (const [spec, writes] of changes) {
        t.expect(
          proxied
            .hear(service("web", clusterIP, spec))
            .sync()
            .sort(),
          {
            en: `The spec of web (10.96.0.25) changed from ${JSON.stringify(before)} to ${JSON.stringify(spec)}. What the sync writes. A chain consists of its port and its rules`,
            zh: `web（10.96.0.25）的 spec 从 ${JSON.stringify(before)} 改为 ${JSON.stringify(spec)}。同步写入的内容。每个地址的内容包括 port 和 rules 两部分`,
          },
        ).toEqual(writes);
        before = spec;
      }
    },
  );

  lab.test(
    "updates.ports",
    {
      en: "Each port of a Service leads to its own port on the pods",
      zh: "Service 的每个端口通向 Pod 上各自的端口",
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
      ] as const)
        t.expect(proxied.scene.connect("shop", clusterIP, 53, { protocol }).flow.endpoint?.port, {
          en: `The Service has port 53 twice: TCP leads to 8080 on the pods, and UDP to 5353. The pod port that a ${protocol} packet reaches`,
          zh: `Service 有两个 53 端口：TCP 通向 Pod 的 8080，UDP 通向 5353。${protocol} 包到达的 Pod 端口`,
        }).toBe(target);
      proxied
        .hear({ ...slice("web-a", "web", [web1]), ports: [{ name: "http", port: 808 }] })
        .sync();
      t.expect(proxied.scene.connect("shop", clusterIP, 53).flow.endpoint?.port, {
        en: "The slice's TCP port changed from 8080 to 808, and its pods stayed the same. The pod port that a new connection reaches",
        zh: "EndpointSlice 的 TCP 端口从 8080 改为 808，Pod 不变。新连接到达的 Pod 端口",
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
      const [first, second] = ["192.0.2.1", "192.0.2.10"];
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
        en: `The Services a (web-1) and b (web-2) swapped their external IPs: b now has ${first}, and a has ${second}. Packets to both`,
        zh: `Service a（web-1）和 b（web-2）互换了外部 IP：现在 b 是 ${first}，a 是 ${second}。发往这两个地址的包`,
      }).toEqual({ [first]: "to web-2, masqueraded", [second]: "to web-1, masqueraded" });
      proxied.loses("Service", "a").hear(b(second)).sync();
      proxied.loses("EndpointSlice", "a-1").sync();
      t.expect(fates(), {
        en: `a was deleted, and b took over its address ${second}. One sync later, a's slice was deleted too. Packets to both addresses`,
        zh: `a 被删除，b 接手了它的地址 ${second}。同步一次之后，a 的 EndpointSlice 也被删除。发往这两个地址的包`,
      }).toEqual({ [first]: "none", [second]: "to web-2, masqueraded" });
    },
  );
}
