import type { Text } from "@/lib/contract/text";
import { endpoint, headless, slice, summary, withTtl, zoneOf } from "../play/fixtures";
import type { RecordType } from "../starter/messages";
import type { Zone } from "../starter/names";
import type { Builder, Context } from "./student";

const services = {
  "shop/web": {
    spec: { clusterIP: "10.96.0.5" },
    slices: [slice(endpoint("10.244.1.8", true, "web-0"))],
  },
  "shop/idle": { spec: { clusterIP: "10.96.0.6" } },
  "blog/web": { spec: { type: "NodePort", clusterIP: "10.96.0.7" } },
  "shop/db": headless(
    slice(endpoint("10.244.1.3", false, "db-2"), endpoint("10.244.1.2", true, "db-1")),
    slice(endpoint("10.244.2.4", undefined, "db-10"), endpoint("10.244.2.5", true)),
  ),
  "shop/down": headless(slice(endpoint("10.244.1.9", false))),
  "shop/moving": headless(
    slice(endpoint("10.244.3.1", true)),
    slice(endpoint("10.244.3.1", true), endpoint("10.244.3.2", true)),
  ),
  "shop/waking": headless(
    slice(endpoint("10.244.5.1", false), endpoint("10.244.5.2", true)),
    slice(endpoint("10.244.5.1", true), endpoint("10.244.5.2", false)),
  ),
  "shop/twins": headless(
    slice(endpoint("10.244.6.1", true, "twin")),
    slice(endpoint("10.244.6.2", true, "twin")),
  ),
  "shop/dual": headless(slice(endpoint("fd00::4", true)), slice(endpoint("10.244.4.4", true)), {
    addressType: "FQDN",
    endpoints: [endpoint("db.example.com", true)],
  }),
  "shop/pay": { spec: { type: "ExternalName", externalName: "api.example.com" } },
  "shop/mail": { spec: { type: "ExternalName", externalName: "smtp.example.com." } },
} as const;

/** Asks for a name below `cluster.local.`, and compares the response. */
function asker(t: Context, settings: Partial<Zone> = {}, describe = summary) {
  return (prefix: string, type: RecordType, expected: string, why: Text) => {
    const name = `${prefix}cluster.local.`;
    const response = t.student.zone.answer({ name, type }, zoneOf(services, settings));
    t.expect(describe(response), {
      en: `${why.en} The response to "${type} ${name}" is wrong.`,
      zh: `${why.zh}对“${type} ${name}”的响应不对。`,
    }).toBe(expected);
    t.expect(
      response.answers.every((one) => one.name.toLowerCase() === name.toLowerCase()),
      {
        en: `Each record in the response should have the name ${name}`,
        zh: `响应里每条记录的 name 都应当是 ${name}`,
      },
    ).toBe(true);
  };
}

export function zoneTests(lab: Builder): void {
  lab.test(
    "zone.cluster-ip",
    { en: "A Service's name has its cluster IP", zh: "Service 的名字解析为它的 ClusterIP" },
    (t) => {
      const ask = asker(t, { ttl: 7 }, withTtl);
      const texts = { en: "The zone's TTL is 7.", zh: "区域的 TTL 是 7。" };
      ask("web.shop.svc.", "A", "NOERROR, A 10.96.0.5, ttl 7", texts);
      ask("WEB.Blog.svc.", "A", "NOERROR, A 10.96.0.7, ttl 7", {
        en: "web in blog has the type NodePort, and a cluster IP.",
        zh: "blog 里的 web 类型是 NodePort，也有 ClusterIP。",
      });
      const idle = { en: "idle has no endpoints.", zh: "idle 没有端点。" };
      ask("idle.shop.svc.", "A", "NOERROR, A 10.96.0.6, ttl 7", idle);
    },
  );

  lab.test(
    "zone.unknown",
    { en: "A name that doesn't exist gets NXDOMAIN", zh: "不存在的名字得到 NXDOMAIN" },
    (t) => {
      const ask = asker(t, { ttl: 7 }, withTtl);
      const texts = {
        en: "The name doesn't exist, and the zone's TTL is 7.",
        zh: "这个名字不存在，区域的 TTL 是 7。",
      };
      for (const name of ["idle.blog.svc.", "web.nowhere.svc.", "web.shop.", "a.b.web.shop.svc."])
        ask(name, "A", "NXDOMAIN, ttl 7", texts);
      ask("idle.blog.svc.", "AAAA", "NXDOMAIN, ttl 7", texts);
    },
  );

  lab.test(
    "zone.no-data",
    {
      en: "A name without a record of the type still exists",
      zh: "没有所查类型的记录，名字也依然存在",
    },
    (t) => {
      const ask = asker(t, { ttl: 7 }, withTtl);
      const web = { en: "web has only an A record.", zh: "web 只有 A 记录。" };
      ask("web.shop.svc.", "AAAA", "NOERROR, ttl 7", web);
      ask("web.shop.svc.", "CNAME", "NOERROR, ttl 7", web);
      const parent = { en: "The name exists, without records.", zh: "这个名字存在，但没有记录。" };
      for (const name of ["", "svc.", "empty.svc."]) ask(name, "A", "NOERROR, ttl 7", parent);
      const missing = { en: "The namespace doesn't exist.", zh: "这个命名空间不存在。" };
      ask("nowhere.svc.", "A", "NXDOMAIN, ttl 7", missing);
    },
  );

  lab.test(
    "zone.headless",
    {
      en: "A headless Service's name has its ready endpoints",
      zh: "headless Service 的名字解析为就绪的端点",
    },
    (t) => {
      const ask = asker(t);
      ask("db.shop.svc.", "A", "NOERROR, A 10.244.1.2, A 10.244.2.4, A 10.244.2.5", {
        en: "db has two slices. 10.244.1.3 is not ready, and 10.244.2.4 has no conditions.",
        zh: "db 有两个 EndpointSlice。10.244.1.3 未就绪，10.244.2.4 没有 conditions。",
      });
      ask("db.shop.svc.", "AAAA", "NOERROR", {
        en: "db has only A records.",
        zh: "db 只有 A 记录。",
      });
      for (const type of ["A", "AAAA"] as const) {
        ask("down.shop.svc.", type, "NXDOMAIN", {
          en: "No endpoint is ready.",
          zh: "没有就绪的端点。",
        });
      }
    },
  );

  lab.test(
    "zone.slices",
    { en: "Each IPv4 address is listed once", zh: "每个 IPv4 地址只列出一次" },
    (t) => {
      const ask = asker(t);
      const twice = {
        en: "10.244.3.1 is in two slices.",
        zh: "两个 EndpointSlice 都有 10.244.3.1。",
      };
      ask("moving.shop.svc.", "A", "NOERROR, A 10.244.3.1, A 10.244.3.2", twice);
      ask("waking.shop.svc.", "A", "NOERROR, A 10.244.5.1, A 10.244.5.2", {
        en: "Each address is in two slices, and ready in only one of them.",
        zh: "每个地址都在两个 EndpointSlice 里，但只在其中一个里是就绪的。",
      });
      const dual = {
        en: "dual also has an IPv6 slice and an FQDN slice.",
        zh: "dual 还有 IPv6 和 FQDN 类型的 EndpointSlice 各一个。",
      };
      ask("dual.shop.svc.", "A", "NOERROR, A 10.244.4.4", dual);
    },
  );

  lab.test(
    "zone.hostname",
    { en: "A ready endpoint has a name of its own", zh: "就绪的端点有自己的名字" },
    (t) => {
      const ask = asker(t);
      const members = { en: "db-1 and db-10 are ready.", zh: "db-1 和 db-10 都已就绪。" };
      ask("db-1.db.shop.svc.", "A", "NOERROR, A 10.244.1.2", members);
      ask("db-2.db.shop.svc.", "A", "NXDOMAIN", { en: "db-2 is not ready.", zh: "db-2 未就绪。" });
      ask("twin.twins.shop.svc.", "A", "NOERROR, A 10.244.6.1, A 10.244.6.2", {
        en: "Two ready endpoints have the hostname twin.",
        zh: "有两个就绪的端点都使用主机名 twin。",
      });
      const dashed = {
        en: "10.244.2.5 has no hostname, but 10.244.1.2 has one.",
        zh: "10.244.2.5 没有 hostname，而 10.244.1.2 有。",
      };
      ask("10-244-2-5.db.shop.svc.", "A", "NOERROR, A 10.244.2.5", dashed);
      ask("10-244-1-2.db.shop.svc.", "A", "NXDOMAIN", dashed);
      const web = {
        en: "web has a cluster IP, and the endpoint web-0.",
        zh: "web 有 ClusterIP，还有一个端点 web-0。",
      };
      ask("web-0.web.shop.svc.", "A", "NOERROR, A 10.244.1.8", web);
      ask("web-1.web.shop.svc.", "A", "NXDOMAIN", web);
    },
  );

  lab.test(
    "zone.alias",
    { en: "An ExternalName Service is an alias", zh: "ExternalName Service 是一个别名" },
    (t) => {
      const ask = asker(t);
      const texts = {
        en: "The Service's type is ExternalName.",
        zh: "Service 的类型是 ExternalName。",
      };
      for (const type of ["CNAME", "A", "AAAA"] as const)
        ask("pay.shop.svc.", type, "NOERROR, CNAME api.example.com.", texts);
      ask("mail.shop.svc.", "A", "NOERROR, CNAME smtp.example.com.", texts);
    },
  );

  lab.test(
    "zone.pod",
    { en: "A pod's name contains its address", zh: "Pod 的名字里就写着它的地址" },
    (t) => {
      const ask = asker(t);
      const texts = { en: "Only shop exists.", zh: "只有 shop 是存在的。" };
      ask("10-244-9-9.shop.pod.", "A", "NOERROR, A 10.244.9.9", texts);
      ask("10-244-9-9.shop.pod.", "AAAA", "NOERROR", texts);
      ask("10-244-9-9.nowhere.pod.", "A", "NXDOMAIN", texts);
    },
  );

  lab.test(
    "zone.unsynced",
    { en: "Before the first sync, no name is denied", zh: "首次同步完成前，不否认任何名字" },
    (t) => {
      const ask = asker(t, { hasSynced: () => false });
      const missing = {
        en: "The caches have not synced, and lack the name.",
        zh: "缓存尚未同步完成，里面没有这个名字。",
      };
      for (const name of ["idle.blog.svc.", "web.nowhere.svc.", "down.shop.svc."])
        ask(name, "A", "SERVFAIL", missing);
      const known = {
        en: "The caches have not synced, but already hold the Service.",
        zh: "缓存尚未同步完成，但里面已经有这个 Service。",
      };
      ask("web.shop.svc.", "A", "NOERROR, A 10.96.0.5", known);
      ask("web.shop.svc.", "AAAA", "NOERROR", known);
    },
  );
}
