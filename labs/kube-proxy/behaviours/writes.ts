import type { ServiceSpec } from "@reconcile/api";
import { clusterIP, ProxiedNode, service, slice, web1, web2, web3 } from "./proxied-node";
import type { Builder } from "./student";

export function writeTests(lab: Builder): void {
  lab.test(
    "updates.cost",
    {
      en: "Changing one Service does not rewrite the rules of the others",
      zh: "一个 Service 变化时，不重写其他 Service 的规则",
    },
    (t) => {
      const proxied = new ProxiedNode(t);
      for (let i = 1; i <= 200; i++)
        proxied.hear(service(`s${i}`, `10.96.1.${i}`), slice(`s${i}-a`, `s${i}`, [web1, web2]));
      t.expect(proxied.sync().length, {
        en: "There are 200 Services with one cluster IP each. The first sync should write each address once. Number of writes",
        zh: "共有 200 个 Service，各有一个集群 IP。第一次同步应把每个地址各写一次。写入次数",
      }).toBe(200);
      proxied.hear(slice("s42-a", "s42", [web1]), slice("s42-a", "s42", [web1, web3]));
      t.expect(proxied.sync(), {
        en: "The endpoints of the Service s42 (10.96.1.42) changed twice. The next sync should write only that address, and only once",
        zh: "Service s42（10.96.1.42）的端点变化了两次。下一次同步应只写入这个地址，且只写一次",
      }).toEqual(["set TCP 10.96.1.42:80"]);
      t.expect(proxied.sync(), {
        en: "Nothing has changed since the last sync, so the next sync should write nothing",
        zh: "上次同步后没有任何变化，这次不应写入任何内容",
      }).toEqual([]);
    },
  );

  lab.test(
    "updates.same",
    {
      en: "A change that does not affect the rules causes no writes",
      zh: "不影响规则的变更不会触发写入",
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
        en: "Only an annotation was added to the slice web-a, so the sync should write nothing",
        zh: "EndpointSlice web-a 只多了一个注解，同步时不应写入任何内容",
      }).toEqual([]);
      proxied.hear(slice("web-b", "web", [web2, web3]), slice("web-a", "web", [web1]));
      t.expect(proxied.sync(), {
        en: "web-2 moved from the slice web-a to the slice web-b. The endpoints are the same, so the sync should write nothing",
        zh: "web-2 从 EndpointSlice web-a 移到了 web-b。端点没有变化，同步时不应写入任何内容",
      }).toEqual([]);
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

      const short = "TCP 10.96.0.25:80";
      const long = "TCP 10.96.0.25:8080";
      const external = "TCP 10.96.0.2:80";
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
            en: `The spec of the Service "web" (10.96.0.25) changed from ${JSON.stringify(before)} to ${JSON.stringify(spec)}. The sync should write exactly the addresses that changed. An address has changed if its port or its rules differ`,
            zh: `web（10.96.0.25）的 spec 从 ${JSON.stringify(before)} 改为 ${JSON.stringify(spec)}。同步时应恰好写入有变化的地址，port 或 rules 任一不同都算变化`,
          },
        ).toEqual(writes);
        before = spec;
      }
    },
  );
}
