import type { ServicePortInfo } from "../starter/service_info";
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
}
