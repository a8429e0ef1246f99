import { frozen } from "@/labs/world/testing/given";
import { endpointKey, type EndpointInfo, type ServicePortInfo } from "../starter/service_info";
import { backend, client, Scene, servicePort } from "./scene";
import type { Builder, Context } from "./student";

const hour = 3_600_000;
const web = ["web-1", "web-2", "web-3"].map((name, i) => backend(name, `node-${i + 1}`));
const loose = servicePort();
const sticky = servicePort({ affinityTimeout: 3 * hour });
const clients = [client.ip, ...Array.from({ length: 19 }, (_, i) => `203.0.113.${i + 20}`)];

type Balancer = InstanceType<Context["student"]["balancer"]["Balancer"]>;

/** Connections through a node whose endpoints the student's Balancer chooses. */
export class Connections {
  readonly scene: Scene;
  readonly #balancer: Balancer;

  constructor(t: Context, backends = web) {
    let balancer: Balancer | undefined;
    this.scene = new Scene(t, backends, {
      balancer: ({ clock, random }) => (balancer = new t.student.balancer.Balancer(clock, random)),
    });
    this.#balancer = balancer!;
  }

  /** Each client opens a connection; which pods they get. Those of the first one take the whole way, so that the trace shows them. */
  open(port: ServicePortInfo, from = clients, backends = web): string[] {
    const to = frozen(backends.map(({ endpoint }) => endpoint));
    this.scene.rules("TCP 10.96.0.25:80", [{ verdict: "forward", to, masquerade: true }], port);
    return from.map((ip) => {
      const endpoint =
        ip === client.ip
          ? this.scene.connect("client", "10.96.0.25").flow.endpoint!
          : this.#balancer.choose(port, ip, to);
      return this.scene.nameOf(endpoint.ip);
    });
  }

  /** The address of the endpoint that one connection gets. The Balancer receives copies, as it does after every sync. */
  choose(port: ServicePortInfo, from: string, endpoints: readonly EndpointInfo[]): string {
    const copies = endpoints.map((endpoint) => ({ ...endpoint }));
    return endpointKey(this.#balancer.choose({ ...port }, from, copies));
  }
}

/** Which of the clients have another pod than before: `203.0.113.7: web-1 → web-3`. */
function moved(before: readonly string[], now: readonly string[]): string[] {
  return clients.flatMap((ip, i) =>
    before[i] === now[i] ? [] : `${ip}: ${before[i]} → ${now[i]}`,
  );
}

export function affinityTests(lab: Builder): void {
  lab.test(
    "affinity.spread",
    { en: "New connections are spread evenly", zh: "新连接均匀分布" },
    (t) => {
      const connections = new Connections(t);
      const got = Array.from({ length: 15 }, () => connections.open(loose)).flat();
      for (const { name } of web) {
        const count = got.filter((pod) => pod === name).length;
        t.expect(count, {
          en: `Without session affinity, 300 connections were spread over 3 endpoints. ${name} should get about 100 of them`,
          zh: `没有会话保持时，300 个连接分给 3 个端点，${name} 应分到 100 个左右`,
        }).toBeGreaterThanOrEqual(50);
      }
      const own = Array.from({ length: 600 }, () =>
        connections.choose(loose, client.ip, connections.scene.endpoints),
      );
      for (const { name, endpoint } of web) {
        const key = endpointKey(endpoint);
        const count = t.expect(own.filter((chosen) => chosen === key).length, {
          en: `Without session affinity, one client opened 600 connections to 3 endpoints. ${name} should get about 200 of them`,
          zh: `没有会话保持时，同一个客户端向 3 个端点发起 600 个连接，${name} 应分到 200 个左右`,
        });
        // More than five standard deviations from 200.
        count.toBeGreaterThanOrEqual(135);
        count.toBeLessThanOrEqual(265);
      }
    },
  );

  lab.test(
    "affinity.same",
    {
      en: "With session affinity a client keeps its endpoint",
      zh: "开启会话保持后，同一个客户端始终连到同一个端点",
    },
    (t) => {
      const connections = new Connections(t);
      const first = connections.open(sticky);
      t.expect(moved(first, connections.open(sticky)), {
        en: "Twenty clients connected twice. Each should reach the same pod both times. Clients that reached a different pod",
        zh: "20 个客户端各连接两次，两次应到达同一个 Pod。换了 Pod 的客户端",
      }).toEqual([]);
      t.expect(new Set(first).size, {
        en: "Twenty different clients should not all reach the same pod. Number of pods used",
        zh: "20 个不同的客户端不应全都到达同一个 Pod。实际用到的 Pod 数",
      }).toBeGreaterThanOrEqual(2);
    },
  );

  lab.test(
    "affinity.services",
    { en: "Each Service tracks affinity separately", zh: "每个 Service 单独记录会话保持" },
    (t) => {
      const db = [backend("db-7", "node-1"), backend("db-8", "node-2"), backend("db-9", "node-3")];
      const other = servicePort({ name: "default/db:sql", affinityTimeout: 3 * hour });
      const connections = new Connections(t, [...web, ...db]);
      const first = connections.open(sticky);
      connections.open(other, clients, db);
      t.expect(moved(first, connections.open(sticky)), {
        en: 'Twenty clients connected to the Service "web", then to the Service "db", and then to "web" again. Each should reach the same pod of "web" as before. Clients that reached a different pod',
        zh: "20 个客户端先连接 Service web，再连接 Service db，然后又连接 web。它们应到达与之前相同的 web Pod。换了 Pod 的客户端",
      }).toEqual([]);
    },
  );

  lab.test(
    "affinity.gone",
    {
      en: "A client whose endpoint is gone gets another one and keeps it",
      zh: "原端点消失后，客户端改用另一个端点并保持不变",
    },
    (t) => {
      const connections = new Connections(t);
      const [first] = connections.open(sticky, [client.ip]);
      const left = web.filter(({ name }) => name !== first);
      const second = connections.open(sticky, [client.ip], left);
      t.expect(
        left.map(({ name }) => name),
        {
          en: `The client's endpoint ${first} was removed. Its next connection should go to one of the remaining endpoints`,
          zh: `客户端原来的端点 ${first} 已被移除，下一个连接应到达剩余端点之一`,
        },
      ).toContain(second[0]);
      const later = connections.open(sticky, Array<string>(10).fill(client.ip));
      t.expect([...new Set(later)], {
        en: `The client moved to ${second[0]}, and then ${first} came back. The next ten connections should all stay on ${second[0]}`,
        zh: `客户端换到 ${second[0]} 之后，${first} 恢复了。随后的 10 个连接都应留在 ${second[0]}`,
      }).toEqual(second);
    },
  );

  lab.test(
    "affinity.timeout",
    {
      en: "The affinity timeout is measured from the client's last connection",
      zh: "超时从客户端最近一次连接算起",
    },
    (t) => {
      const connections = new Connections(t);
      const first = connections.open(sticky);
      for (const hours of [2, 4, 6]) {
        connections.scene.sim.advanceSync(2 * hour);
        t.expect(moved(first, connections.open(sticky)), {
          en: `The timeout is 3 hours, and 20 clients connect every 2 hours. After ${hours} hours, each should still reach its original pod. Clients that reached a different pod`,
          zh: `超时为 3 小时，20 个客户端每 2 小时连接一次。${hours} 小时后，它们仍应到达最初的 Pod。换了 Pod 的客户端`,
        }).toEqual([]);
      }
      connections.scene.sim.advanceSync(3 * hour + 1000);
      t.expect(moved(first, connections.open(sticky)).length, {
        en: "Twenty clients reconnected after more than 3 idle hours. Their affinity should have expired, so about 13 should reach a different pod. Number of clients that did",
        zh: "20 个客户端空闲 3 个多小时后再次连接。会话保持应已过期，约有 13 个会到达别的 Pod。换了 Pod 的客户端数",
      }).toBeGreaterThanOrEqual(1);
    },
  );

  lab.test(
    "affinity.own-timeout",
    { en: "Affinity expires separately for each client", zh: "每个客户端各自计算超时" },
    (t) => {
      const connections = new Connections(t);
      const { sim } = connections.scene;
      const brief = servicePort({ name: "default/db:sql", affinityTimeout: 1000 });
      const regular = ["198.51.100.1"];
      connections.open(sticky, regular);
      const first = connections.open(sticky);
      sim.advanceSync(3 * hour - 100);
      connections.open(sticky, regular);
      connections.open(brief, regular);
      t.expect(moved(first, connections.open(sticky)), {
        en: "Twenty clients reconnected 100 ms before their timeout, so each should keep its pod. Just before that, a client connected to another Service, whose timeout is 1 s. Clients that reached a different pod",
        zh: "20 个客户端在超时前 100 毫秒再次连接，应保持原来的 Pod。在此之前，刚有客户端连接过另一个 Service（超时为 1 秒）。换了 Pod 的客户端",
      }).toEqual([]);
      for (const wait of [hour, hour, hour + 100]) {
        sim.advanceSync(wait);
        connections.open(sticky, regular);
      }
      const second = connections.open(sticky);
      t.expect(moved(first, second).length, {
        en: "Twenty clients reconnected 100 ms after their timeout, while a client that had connected earlier stayed active. Their affinity should have expired, so about 13 should reach a different pod. Number of clients that did",
        zh: "20 个客户端在超时后 100 毫秒再次连接，其间另一个更早连接的客户端始终活跃。这 20 个客户端的会话保持应已过期，约有 13 个会到达别的 Pod。换了 Pod 的客户端数",
      }).toBeGreaterThanOrEqual(2);
      t.expect(moved(second, connections.open(sticky)), {
        en: "Twenty clients were assigned new pods after their timeout. On the next connection, each should keep its new pod. Clients that reached a different pod",
        zh: "20 个客户端超时后重新分配了 Pod，再次连接时应保持在新 Pod 上。换了 Pod 的客户端",
      }).toEqual([]);
    },
  );

  lab.test(
    "affinity.endpoint-key",
    {
      en: "An endpoint is identified by its whole IP address and port",
      zh: "端点由完整的 IP 地址和端口确定",
    },
    (t) => {
      const connections = new Connections(t);
      const at = (ip: string, port: number) => ({ ...web[0]!.endpoint, ip, port });
      const similar = [
        at("10.244.1.1", 80),
        at("10.244.1.1", 8080),
        at("10.244.1.10", 80),
        at("110.244.1.1", 80),
      ];
      for (const [i, endpoint] of similar.entries()) {
        const from = `198.51.100.${i}`;
        const first = connections.choose(sticky, from, [endpoint]);
        for (const list of [similar, [...similar].reverse(), similar]) {
          t.expect(connections.choose(sticky, from, list), {
            en: `A client's endpoint was ${first}. The list now holds new objects for ${list.map(endpointKey).join(", ")}. The client should still get the same IP address and port`,
            zh: `客户端原来的端点是 ${first}。现在列表里换成了新对象：${list.map(endpointKey).join("、")}。客户端仍应到达同一个 IP 地址和端口`,
          }).toBe(first);
        }
      }
    },
  );

  lab.test(
    "affinity.client-key",
    {
      en: "Similar client addresses and port names are not confused",
      zh: "不会混淆相近的客户端地址和端口名",
    },
    (t) => {
      const visits = [
        ["default/web:http2", "1.0.0.20"],
        ["default/web:http", "21.0.0.20"],
        ["default/web:http", "1.0.0.20"],
        ["default/web:http", "1.0.0.2"],
        ["default/web:http", "1.0.0.200"],
        ["staging/web:http", "1.0.0.2"],
        ["default/web:http2", "1.0.0.2"],
      ] as const;
      const pods = visits.map((_, i) => ({ ...web[0]!.endpoint, ip: `10.244.1.${i + 1}` }));
      const connections = new Connections(t);
      for (const [i, [name, from]] of visits.entries())
        connections.choose({ ...sticky, name }, from, [pods[i]!]);
      for (const [i, [name, from]] of [...visits.entries(), ...visits.entries()]) {
        t.expect(connections.choose({ ...sticky, name }, from, pods), {
          en: `The client ${from} reconnected to the port ${name}, and should get its previous endpoint. Check that the keys of your Map cannot collide for similar addresses and port names`,
          zh: `客户端 ${from} 再次连接端口 ${name}，应到达原来的端点。请检查地址或端口名相近时，Map 的键是否会冲突`,
        }).toBe(endpointKey(pods[i]!));
      }
    },
  );
}
