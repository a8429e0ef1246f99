import type { EndpointSlice, Service, ServiceSpec } from "@reconcile/api";
import type { Chain, Flow, RuleTable } from "../starter/netfilter";
import { backend, node, Scene, type Backend } from "./scene";
import type { Builder, Context } from "./student";

const clusterIP = "10.96.0.25";
const web1 = backend("web-1", "node-1");
const web2 = backend("web-2", "node-2");
const web3 = backend("web-3", "node-3");

function service(name: string, ip = clusterIP, spec: Partial<ServiceSpec> = {}): Service {
  const ports = [{ name: "http", port: 80 }];
  return { metadata: { namespace: "default", name }, spec: { clusterIP: ip, ports, ...spec } };
}

function slice(
  name: string,
  of: string,
  backends: readonly Backend[],
  annotations: Record<string, string> = {},
): EndpointSlice {
  const labels = { "kubernetes.io/service-name": of };
  return {
    metadata: { namespace: "default", name, labels, annotations },
    addressType: "IPv4",
    ports: [
      { name: "http", port: 8080 },
      { name: "dns", port: 5353, protocol: "UDP" },
    ],
    endpoints: backends.map(({ host, endpoint: { ip, ready, serving, terminating } }) => ({
      addresses: [ip],
      nodeName: host.node!,
      conditions: { ready, serving, terminating },
    })),
  };
}

/** A node whose rules the student's Proxier writes; what it writes is noted. */
class ProxiedNode implements RuleTable {
  readonly scene: Scene;
  readonly #proxier: InstanceType<Context["student"]["proxier"]["Proxier"]>;
  #writes: string[] = [];

  constructor(t: Context) {
    this.scene = new Scene(t, [web1, web2, web3]);
    this.#proxier = new t.student.proxier.Proxier(node, this);
  }

  /** Tells the Proxier of objects. */
  hear(...objects: readonly (Service | EndpointSlice)[]): this {
    for (const object of objects) {
      const key = `default/${object.metadata?.name}`;
      if ("endpoints" in object) this.#proxier.onEndpointSliceUpdate(key, object);
      else this.#proxier.onServiceUpdate(key, object as Service);
    }
    return this;
  }

  /** Tells the Proxier of a Service or a slice that was deleted. */
  loses(kind: "Service" | "EndpointSlice", name: string): this {
    if (kind === "Service") this.#proxier.onServiceUpdate(`default/${name}`, undefined);
    else this.#proxier.onEndpointSliceUpdate(`default/${name}`, undefined);
    return this;
  }

  /** Returns what was written. */
  sync(): string[] {
    this.#writes = [];
    this.#proxier.syncProxyRules();
    this.scene.sim.note(`syncProxyRules: ${this.#writes.length}`);
    return this.#writes;
  }

  set(address: string, chain: Chain): void {
    this.#writes.push(`set ${address}`);
    this.scene.kernel.set(address, chain);
  }

  delete(address: string): void {
    this.#writes.push(`delete ${address}`);
    this.scene.kernel.delete(address);
  }

  flows(): readonly Flow[] {
    return this.scene.kernel.flows();
  }

  deleteFlow(flow: Flow): void {
    this.scene.kernel.deleteFlow(flow);
  }
}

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
}
