// The dns lab's zone and cache, compared with the plugins of real CoreDNS, which watches a real API server.
import { spawn, type ChildProcess } from "node:child_process";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import path from "node:path";
import type { Clock, EndpointSlice, Service } from "@reconcile/api";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { answerWithAliases } from "@/cluster/kubernetes/dns/lookups";
import { dnsParts } from "@/cluster/kubernetes/dns/parts";
import * as play from "@/labs/dns/play/fixtures";
import type { CacheOptions, DNSResponse, Question } from "@/labs/dns/starter/messages";
import { apiServerMissing, startApiServer } from "@/scripts/shared/control-plane/api-server";
import type { ApiServer } from "@/scripts/shared/control-plane/api-server";
import { program } from "@/scripts/shared/find-program";
import { freePort } from "@/scripts/shared/free-port";
import { exchange, failureFor, query } from "./dns-wire";
import { realClients } from "./real-clients";

const coredns = program("coredns");
const missing = coredns ? apiServerMissing : "CoreDNS is not installed here (conda-forge: coredns)";
const patiently = { timeout: 180_000, interval: 200 };

const { endpoint, headless, slice } = play;
const alias = (externalName: string) => ({ spec: { type: "ExternalName", externalName } }) as const;
const services: Readonly<Record<string, play.ServiceFixture>> = {
  "shop/web": {
    spec: { clusterIP: "10.96.0.5" },
    slices: [slice(endpoint("10.244.1.8", true, "web-0"))],
  },
  "shop/idle": { spec: { clusterIP: "10.96.0.6" } },
  "shop/db": headless(
    slice(endpoint("10.244.1.2", true, "db-1"), endpoint("10.244.1.3", false, "db-2")),
    slice(endpoint("10.244.2.4", undefined, "db-10"), endpoint("10.244.2.5", true)),
  ),
  "shop/down": headless(slice(endpoint("10.244.1.9", false))),
  "shop/moving": headless(slice(endpoint("10.244.3.1", true)), slice(endpoint("10.244.3.1", true))),
  "shop/front": alias("web.shop.svc.cluster.local"),
  "shop/dangling": alias("gone.shop.svc.cluster.local"),
  "shop/pay": alias("api.example.com"),
};

/** The names to compare, below `cluster.local.`, by the rule that they test. */
const names = {
  "a cluster IP, with or without endpoints": "web.shop.svc. WEB.Shop.svc. idle.shop.svc.",
  "missing names": "wbe.shop.svc. web.empty.svc. web.nowhere.svc. web.shop. a.b.c.web.shop.svc.",
  "the names that an outside name's search tries":
    "api.example.com.shop.svc. api.example.com.svc. api.example.com.",
  "names without records": " svc. pod. shop.svc. empty.svc. shop.pod. nowhere.svc.",
  "headless Services": "db.shop.svc. down.shop.svc. moving.shop.svc.",
  "endpoints' hostnames": "db-1.db.shop.svc. db-2.db.shop.svc. web-0.web.shop.svc. x.web.shop.svc.",
  "endpoints' addresses as names": "10-244-2-5.db.shop.svc. 10-244-1-2.db.shop.svc.",
  aliases: "front.shop.svc. dangling.shop.svc. pay.shop.svc.",
  "pods' names": "10-1-2-3.shop.pod. 10-1-2-3.nowhere.pod. 10-1-2-300.shop.pod. web.shop.pod.",
};

/** The target of these aliases is in the zone, and has no record of the type. CoreDNS then leaves the alias out, and we keep it. */
const keptAliases = ["AAAA front", "A dangling", "AAAA dangling"];

interface CacheCase {
  readonly rule: string;
  readonly directive: string;
  readonly options: Partial<CacheOptions>;
  readonly name: string;
  /** The TTL of the zone behind the cache. */
  readonly ttl: 1 | 30;
  /** The upstream first answers SERVFAIL, and then recovers. Otherwise it first answers, and then falls silent. */
  readonly failsFirst?: true;
}

const web = { name: "web.shop.svc.cluster.local.", ttl: 30 } as const;
const cacheCases: readonly CacheCase[] = [
  { rule: "caps the TTL, and counts down", directive: "cache 4", options: { maxTtl: 4 }, ...web },
  { rule: "raises a short TTL", directive: "cache 30", options: { maxTtl: 30 }, ...web, ttl: 1 },
  ...["wbe.shop", "shop"].map((name) => ({
    rule: `keeps the negative response for ${name}.svc under its own limit`,
    directive: "cache 30 {\n denial 100 3\n }",
    options: { maxTtl: 30, maxNegativeTtl: 3 },
    ...web,
    name: `${name}.svc.cluster.local.`,
  })),
  {
    rule: "serves a stale entry with a TTL of 0, for a limited time",
    directive: "cache 2 {\n serve_stale 4s\n }",
    options: { maxTtl: 2, serveStale: 4 },
    ...web,
  },
  {
    rule: "keeps a SERVFAIL for five seconds",
    directive: "cache 30",
    options: { maxTtl: 30 },
    ...web,
    failsFirst: true,
  },
];

/** A client can't tell a SERVFAIL from a cache's lack of a response, and sees no TTL in it. */
const shown = (response: DNSResponse | undefined) =>
  !response || response.rcode === "SERVFAIL" ? "SERVFAIL" : play.withTtl(response);

const ourAnswer = (question: Question, settings: Parameters<typeof play.zoneOf>[1] = {}) =>
  answerWithAliases(dnsParts, question, play.zoneOf(services, settings));

/** The response of our cache when its entry is `age` ms old. */
async function ourCacheAt(age: number, { options, name, ttl, failsFirst }: CacheCase) {
  const question = { name, type: "A" } as const;
  const answer = ourAnswer(question, { ttl });
  const responses = failsFirst ? [play.negative("SERVFAIL", 0), answer] : [answer];
  let now = 0;
  const cache = new dnsParts.Cache(
    { now: () => now } as Clock,
    { ...play.cacheDefaults, minTtl: 5, ...options },
    async () => responses.shift(),
  );
  await cache.query(question);
  now = age;
  return shown(await cache.query(question));
}

describe.skipIf(missing)(`real CoreDNS${missing ? `: skipped, ${missing}` : ""}`, () => {
  let server: ApiServer;
  const children: ChildProcess[] = [];
  const zonePorts = { 1: 0, 30: 0 };

  /** Starts CoreDNS with one plugin or two, and waits until it answers. Returns its port. */
  async function start(plugins: string, probe = "cluster.local."): Promise<number> {
    const port = await freePort();
    const corefile = path.join(server.home, `Corefile-${port}`);
    writeFileSync(corefile, `.:${port} {\n bind 127.0.0.1\n ${plugins}\n}\n`);
    const child = spawn(coredns!, ["-conf", corefile], { stdio: "ignore" });
    children.push(child);
    const isUp = async () =>
      expect(await query(port, { name: probe, type: "A" }, 1_000)).toBeDefined();
    await vi.waitFor(isUp, patiently);
    return port;
  }

  const startZone = (ttl: number, kubeconfig = path.join(server.home, "kubeconfig")) =>
    start(
      `kubernetes cluster.local {\n kubeconfig ${kubeconfig} real\n pods insecure\n ttl ${ttl}\n }`,
    );

  beforeAll(async () => {
    server = await startApiServer();
    const { roundTrip } = realClients(server);
    const create = async (url: string, object: Service | EndpointSlice) => {
      const headers = { "content-type": "application/json" };
      const response = await roundTrip({
        method: "POST",
        url,
        headers,
        body: JSON.stringify(object),
      });
      expect(response.status, String(response.body)).toBe(201);
    };
    for (const name of ["shop", "empty"])
      await create("/api/v1/namespaces", { metadata: { name } });
    const ports = [{ port: 80, name: "http" }];
    for (const [key, { spec, slices = [] }] of Object.entries(services)) {
      const name = key.replace("shop/", "");
      await create("/api/v1/namespaces/shop/services", {
        metadata: { name },
        spec: { ...spec, ports },
      });
      const metadata = { generateName: name, labels: { "kubernetes.io/service-name": name } };
      for (const one of slices) {
        await create("/apis/discovery.k8s.io/v1/namespaces/shop/endpointslices", {
          ...one,
          metadata,
          ports,
        });
      }
    }
    for (const ttl of [1, 30] as const) {
      zonePorts[ttl] = await startZone(ttl);
      const ask = () => query(zonePorts[ttl], { name: "wbe.shop.svc.cluster.local.", type: "A" });
      await vi.waitFor(async () => expect((await ask())?.rcode).toBe("NXDOMAIN"), patiently);
    }
  }, 900_000);

  afterAll(async () => {
    const running = children.filter((child) => child.exitCode === null);
    await Promise.all(running.map((child) => (child.kill("SIGKILL"), once(child, "exit"))));
    await server?.stop();
  });

  it.each(Object.entries(names))("answers like our zone for %s", async (_rule, prefixes) => {
    for (const prefix of prefixes.split(" ")) {
      for (const type of ["A", "AAAA", "CNAME"] as const) {
        const question = { name: `${prefix}cluster.local.`, type };
        const real = shown(await query(zonePorts[30], question));
        const ours = ourAnswer(question);
        const isKept = keptAliases.includes(`${type} ${prefix.split(".")[0]}`);
        if (isKept) expect(ours.answers).toMatchObject([{ type: "CNAME" }]);
        const compared = isKept ? { ...ours, answers: [] } : ours;
        expect.soft(shown(compared), `${type} ${question.name}`).toBe(real);
      }
    }
  });

  it("denies no name while it may not list Services, like our zone", async () => {
    expect(server.kubectl(["create", "serviceaccount", "nobody", "-n", "shop"]).status).toBe(0);
    const token = server.tokenOf("shop", "nobody");
    const authority = path.join(server.home, "certs", "apiserver.crt");
    const port = await startZone(
      30,
      server.kubeconfigFor({ token }, { "certificate-authority": authority }),
    );
    const question = { name: "wbe.shop.svc.cluster.local.", type: "A" } as const;
    const ours = ourAnswer(question, { hasSynced: () => false });
    expect([ours.rcode, (await query(port, question))?.rcode]).toEqual(["SERVFAIL", "SERVFAIL"]);
  }, 300_000);

  it.each(cacheCases)(
    "has a cache that $rule, like ours",
    async (one) => {
      let mode: "passes" | "fails" | "silent" = "passes";
      const relay = createSocket("udp4").on("message", (packet, { port, address }) => {
        const respond = (response?: Buffer) =>
          response && isOpen && relay.send(response, port, address);
        if (mode === "fails") respond(failureFor(packet));
        if (mode === "passes") void exchange(zonePorts[one.ttl], packet, 20_000).then(respond);
      });
      let isOpen = true;
      await once(relay.bind(0, "127.0.0.1"), "listening");
      try {
        const port = await start(`${one.directive}\n forward . 127.0.0.1:${relay.address().port}`);
        const timed = async () => {
          const from = Date.now();
          const real = shown(await query(port, { name: one.name, type: "A" }));
          return { from, to: Date.now(), real };
        };
        if (one.failsFirst) mode = "fails";
        const first = await timed();
        expect(first.real).toBe(await ourCacheAt(0, one));
        mode = one.failsFirst ? "passes" : "silent";
        const samples: (typeof first)[] = [];
        const last = await ourCacheAt(3_600_000, one);
        await vi.waitUntil(
          async () => samples[samples.push(await timed()) - 1]!.real === last,
          patiently,
        );
        expect(samples.length).toBeGreaterThan(1);
        // The entry's age at a query is known only within the durations of the two queries.
        for (const { from, to, real } of samples) {
          const least = Math.max(0, from - first.to);
          const most = to - first.from + 1;
          const ages = [most];
          for (let age = least; age < most; age += 1_000) ages.push(age);
          const ours = await Promise.all(ages.map((age) => ourCacheAt(age, one)));
          expect(ours, `after ${least} to ${most} ms`).toContain(real);
        }
      } finally {
        isOpen = false;
        relay.close();
      }
    },
    300_000,
  );

  it("keeps answering from its informers while the API server is down", async () => {
    const question = { name: web.name, type: "A" } as const;
    await server.restart(async () => {
      expect(shown(await query(zonePorts[30], question))).toBe(shown(ourAnswer(question)));
    });
  }, 900_000);
});
