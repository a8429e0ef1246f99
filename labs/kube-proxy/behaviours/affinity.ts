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
class Connections {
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
    const to = backends.map(({ endpoint }) => endpoint);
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
          en: `300 connections, 3 endpoints, no session affinity. Connections to ${name}, where about 100 are expected`,
          zh: `300 个连接，3 个端点，没有会话保持。到 ${name} 的连接数，应在 100 左右`,
        }).toBeGreaterThanOrEqual(50);
      }
      const own = Array.from({ length: 600 }, () =>
        connections.choose(loose, client.ip, connections.scene.endpoints),
      );
      for (const { name, endpoint } of web) {
        const key = endpointKey(endpoint);
        const count = t.expect(own.filter((chosen) => chosen === key).length, {
          en: `One client opens 600 connections, without session affinity. Connections to ${name}, one of 3 equally likely endpoints`,
          zh: `没有会话保持，同一个客户端打开 600 个连接。3 个端点的概率应当相同，到 ${name} 的连接数`,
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
      zh: "开启会话保持后，同一个客户端始终到同一个端点",
    },
    (t) => {
      const connections = new Connections(t);
      const first = connections.open(sticky);
      t.expect(moved(first, connections.open(sticky)), {
        en: "20 clients connect once more. Those that get another pod than the first time",
        zh: "20 个客户端再次连接。到达的 Pod 与第一次不同的客户端",
      }).toEqual([]);
      t.expect(new Set(first).size, {
        en: "Number of pods that the 20 clients are spread over",
        zh: "20 个客户端分布在几个 Pod 上",
      }).toBeGreaterThanOrEqual(2);
    },
  );

  lab.test(
    "affinity.services",
    { en: "Each Service remembers its own clients", zh: "每个 Service 各记各的客户端" },
    (t) => {
      const db = [backend("db-7", "node-1"), backend("db-8", "node-2"), backend("db-9", "node-3")];
      const other = servicePort({ name: "default/db:sql", affinityTimeout: 3 * hour });
      const connections = new Connections(t, [...web, ...db]);
      const first = connections.open(sticky);
      connections.open(other, clients, db);
      t.expect(moved(first, connections.open(sticky)), {
        en: "20 clients connect to web, then to db, then to web again. Those that get another of web's pods than the first time",
        zh: "20 个客户端先连接 web，再连接 db，然后又连接 web。到达的 web 的 Pod 与第一次不同的客户端",
      }).toEqual([]);
    },
  );

  lab.test(
    "affinity.gone",
    {
      en: "A client whose endpoint is gone gets another one and keeps it",
      zh: "原来的端点没有了，客户端换到另一个，并保持下去",
    },
    (t) => {
      const connections = new Connections(t);
      const [first] = connections.open(sticky, [client.ip]);
      const left = web.filter(({ name }) => name !== first);
      const second = connections.open(sticky, [client.ip], left);
      t.expect(
        left.map(({ name }) => name),
        {
          en: `The client was at ${first}, which is no longer among the endpoints. The endpoints that are left, one of which it has to get`,
          zh: `客户端原来在 ${first}，它已不在端点列表里。剩下的端点，客户端应到达其中之一`,
        },
      ).toContain(second[0]);
      const later = connections.open(sticky, Array<string>(10).fill(client.ip));
      t.expect([...new Set(later)], {
        en: `The client moved to ${second[0]}. Now ${first} is back, and the client opens ten more connections. The pods that it gets`,
        zh: `客户端换到了 ${second[0]}。现在 ${first} 恢复了，客户端又打开 10 个连接。它到达的 Pod`,
      }).toEqual(second);
    },
  );

  lab.test(
    "affinity.timeout",
    {
      en: "The time runs from the client's last connection",
      zh: "超时从客户端最近一次连接算起",
    },
    (t) => {
      const connections = new Connections(t);
      const first = connections.open(sticky);
      for (const hours of [2, 4, 6]) {
        connections.scene.sim.advanceSync(2 * hour);
        t.expect(moved(first, connections.open(sticky)), {
          en: `The timeout is 3 hours, and 20 clients connect every 2 hours. Those that have another pod after ${hours} hours`,
          zh: `超时为 3 小时，20 个客户端每 2 小时连接一次。${hours} 小时后到达的 Pod 与最初不同的客户端`,
        }).toEqual([]);
      }
      connections.scene.sim.advanceSync(3 * hour + 1000);
      t.expect(moved(first, connections.open(sticky)).length, {
        en: "After more than 3 hours without a connection, 20 clients come back. How many get another pod than before; by chance it should be about 13",
        zh: "超过 3 小时没有连接之后，20 个客户端又来了。有几个到达了别的 Pod；随机选择时应在 13 个左右",
      }).toBeGreaterThanOrEqual(1);
    },
  );

  lab.test(
    "affinity.own-timeout",
    { en: "Each client expires on its own", zh: "每个客户端各自计算超时" },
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
        en: "20 clients return 100 ms before their timeout. Another Service, with a timeout of 1 s, has just had a connection. The clients that get another pod",
        zh: "20 个客户端在超时前 100 毫秒再次连接，此前另一个 Service（超时为 1 秒）刚有过连接。到达了别的 Pod 的客户端",
      }).toEqual([]);
      for (const wait of [hour, hour, hour + 100]) {
        sim.advanceSync(wait);
        connections.open(sticky, regular);
      }
      const second = connections.open(sticky);
      t.expect(moved(first, second).length, {
        en: "20 clients return 100 ms after their timeout, while an earlier client has kept connecting. How many get another pod than before; by chance it should be about 13",
        zh: "20 个客户端在超时后 100 毫秒再次连接，其间一个更早的客户端一直在连接。有几个到达了别的 Pod；随机选择时应在 13 个左右",
      }).toBeGreaterThanOrEqual(2);
      t.expect(moved(second, connections.open(sticky)), {
        en: "After their timeout, 20 clients got a new pod. They connect once more. The clients that do not keep the new pod",
        zh: "20 个客户端超时后重新选了 Pod，随后再次连接。没有留在新 Pod 上的客户端",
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
        for (const list of [similar, [...similar].reverse(), similar])
          t.expect(connections.choose(sticky, from, list), {
            en: `A client was at ${first}. Now the endpoints are new objects for ${list.map(endpointKey).join(", ")}. The endpoint that it gets`,
            zh: `客户端原来在 ${first}。现在端点列表里是新的对象：${list.map(endpointKey).join("、")}。它到达的端点`,
          }).toBe(first);
      }
    },
  );

  lab.test(
    "affinity.client-key",
    {
      en: "Similar clients and similar Service ports are kept apart",
      zh: "相似的客户端、相似的 Service 端口互不影响",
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
      for (const [i, [name, from]] of [...visits.entries(), ...visits.entries()])
        t.expect(connections.choose({ ...sticky, name }, from, pods), {
          en: `The client ${from} returns to the port ${name}. Other clients and ports, whose addresses or names differ only slightly, use other endpoints. The endpoint that it gets`,
          zh: `客户端 ${from} 再次连接端口 ${name}。另有一些地址或名称与之相近的客户端和端口，用的是别的端点。它到达的端点`,
        }).toBe(endpointKey(pods[i]!));
    },
  );
}
