import type { Text } from "@/lib/contract/text";
import { frozen } from "@/labs/world/testing/given";
import { found, negative, podConfig, resultOf } from "../play/fixtures";
import { Site } from "../play/site";
import type { DNSResponse, RecordType, ResolverConfig } from "../starter/messages";
import type { Builder, Context, Modules } from "./student";

/** The response of a server to a name. `count` is the number of earlier queries. */
export type Script = (server: string, name: string, count: number) => DNSResponse | undefined;

const twoDomains: ResolverConfig = {
  nameservers: ["a"],
  search: ["x", "y"],
  ndots: 1,
  attempts: 2,
};

/** Looks up `web`. Returns the result, and each query in the form `server name`. */
export async function lookUp(
  { resolver }: Modules,
  config: Partial<ResolverConfig>,
  script: Script,
  type: RecordType = "A",
): Promise<{ result: string; queries: string[] }> {
  const queries: string[] = [];
  const settings = frozen({ ...twoDomains, ...config });
  const lookup = await resolver.resolve("web", type, settings, async (server, question) => {
    if (queries.length > 100) throw new Error("resolve sent more than 100 queries for one name");
    const count = queries.push(`${server} ${question.name}`) - 1;
    return question.type === type ? script(server, question.name, count) : negative("NOERROR");
  });
  return { result: resultOf(lookup), queries };
}

const onlyAt =
  (wanted: string, otherwise = negative("NXDOMAIN")): Script =>
  (_server, name) =>
    name === wanted ? found("10.0.0.1") : otherwise;

const situation = (detail: Text): Text => ({
  en: `The pod looks up web, with the search domains x and y, and 2 attempts. ${detail.en}`,
  zh: `Pod 查询 web，搜索域是 x 和 y，attempts 为 2。${detail.zh}`,
});

function expectCandidates(t: Context, name: string, ndots: number, expected: string[]): void {
  t.expect(t.student.resolver.candidates(name, frozen({ ...twoDomains, ndots })), {
    en: `The candidates for "${name}" are wrong, with the search domains x and y, and ndots ${ndots}.`,
    zh: `搜索域是 x 和 y，ndots 为 ${ndots}，“${name}”的候选名字不对。`,
  }).toEqual(expected);
}

export function searchTests(lab: Builder): void {
  lab.test(
    "search.short",
    { en: "A short name is tried in each search domain first", zh: "短名字先在各个搜索域里尝试" },
    (t) => {
      expectCandidates(t, "web", 5, ["web.x.", "web.y.", "web."]);
      expectCandidates(t, "web.shop", 2, ["web.shop.x.", "web.shop.y.", "web.shop."]);
    },
  );

  lab.test(
    "search.ndots",
    {
      en: "A name with ndots dots is tried as it is first",
      zh: "点数达到 ndots 的名字先按原样尝试",
    },
    (t) => {
      expectCandidates(t, "a.b.c", 1, ["a.b.c.", "a.b.c.x.", "a.b.c.y."]);
      expectCandidates(t, "a.b.c", 2, ["a.b.c.", "a.b.c.x.", "a.b.c.y."]);
      expectCandidates(t, "web", 0, ["web.", "web.x.", "web.y."]);
    },
  );

  lab.test(
    "search.absolute",
    { en: "A final dot turns the search off", zh: "以点结尾的名字不走搜索路径" },
    (t) => {
      for (const ndots of [1, 5]) expectCandidates(t, "web.shop.", ndots, ["web.shop."]);
    },
  );

  lab.test(
    "search.first-answer",
    { en: "The first candidate with an answer wins", zh: "第一个有结果的候选名字胜出" },
    async (t) => {
      t.expect(
        await lookUp(t.student, {}, onlyAt("web.y.")),
        situation({ en: "Only web.y. exists.", zh: "只有 web.y. 存在。" }),
      ).toEqual({ result: "10.0.0.1", queries: ["a web.x.", "a web.y."] });
      t.expect(
        await lookUp(t.student, { nameservers: ["a", "b"] }, onlyAt("none.")),
        situation({
          en: "There are two servers, and a answers NXDOMAIN for each name.",
          zh: "有两台服务器，a 对每个名字都返回 NXDOMAIN。",
        }),
      ).toEqual({ result: "not-found", queries: ["a web.x.", "a web.y.", "a web."] });
    },
  );

  lab.test(
    "search.no-data",
    { en: "A response without answers continues the search", zh: "响应里没有记录时，继续搜索" },
    async (t) => {
      const config = { nameservers: ["a", "b"] };
      t.expect(
        await lookUp(t.student, config, onlyAt("web.y.", negative("NOERROR"))),
        situation({
          en: "web.x. exists, but has no A record.",
          zh: "web.x. 存在，但没有 A 记录。",
        }),
      ).toEqual({ result: "10.0.0.1", queries: ["a web.x.", "a web.y."] });
      const answers = [
        { name: "web.x.", type: "CNAME", data: "api." },
        { name: "api.", type: "AAAA", data: "fd00::1" },
      ] as const;
      t.expect(
        await lookUp(t.student, {}, () => ({ rcode: "NOERROR", answers, ttl: 30 }), "AAAA"),
        situation({
          en: "It asks for AAAA, and web.x. has an alias and its target's address.",
          zh: "查询类型是 AAAA，web.x. 的响应里有一个别名和目标的地址。",
        }),
      ).toEqual({ result: "api. fd00::1", queries: ["a web.x."] });
    },
  );

  lab.test(
    "search.outside",
    { en: "An outside name costs four queries", zh: "一个集群外的名字要花四次查询" },
    async (t) => {
      const site = new Site(t.sim(), () => t.afresh());
      const { result } = await site.lookUp("api.example.com");
      const served = site.served.map(({ name, response }) => `${name} ${response.rcode}`);
      t.expect([...served, result], {
        en: "A pod in shop looks up api.example.com with ndots 5. These are the queries that your zone's server got, and the result.",
        zh: "shop 里的 Pod 以 ndots 5 查询 api.example.com。下面是运行你的区域的服务器收到的查询，以及最终结果。",
      }).toEqual([
        ...podConfig.search.map((domain) => `api.example.com.${domain}. NXDOMAIN`),
        "api.example.com. NOERROR",
        "192.0.2.10",
      ]);
    },
  );

  lab.test(
    "search.next-server",
    { en: "A server that fails is followed by the next", zh: "一台服务器失败，就问下一台" },
    async (t) => {
      const config = { nameservers: ["a", "b"] };
      for (const failure of [undefined, negative("SERVFAIL")]) {
        const script: Script = (_server, _name, count) => (count < 3 ? failure : found("10.0.0.1"));
        const what = failure ? "SERVFAIL" : "no response";
        t.expect(
          await lookUp(t.student, config, script),
          situation({
            en: `The servers are a and b. The first three queries get ${what}.`,
            zh: `服务器是 a 和 b，前三次查询${failure ? "得到 SERVFAIL" : "没有响应"}。`,
          }),
        ).toEqual({
          result: "10.0.0.1",
          queries: ["a web.x.", "b web.x.", "a web.x.", "b web.x."],
        });
      }
    },
  );

  lab.test(
    "search.timeout",
    { en: "Silence ends the search", zh: "始终没有响应时，结束搜索" },
    async (t) => {
      const script: Script = (_server, name) =>
        name === "web.x." ? negative("NXDOMAIN") : name === "web." ? found("10.0.0.1") : undefined;
      t.expect(
        await lookUp(t.student, {}, script),
        situation({ en: "Queries for web.y. get no response.", zh: "对 web.y. 的查询没有响应。" }),
      ).toEqual({ result: "timeout", queries: ["a web.x.", "a web.y.", "a web.y."] });
      const failsFirst: Script = (_server, name) =>
        name === "web.x." ? negative("SERVFAIL") : undefined;
      t.expect(
        (await lookUp(t.student, {}, failsFirst)).result,
        situation({
          en: "web.x. gets SERVFAIL, and queries for web.y. get no response.",
          zh: "web.x. 得到 SERVFAIL，对 web.y. 的查询没有响应。",
        }),
      ).toBe("timeout");
    },
  );

  lab.test(
    "search.server-failure",
    { en: "SERVFAIL is not the same as not found", zh: "SERVFAIL 不等于名字不存在" },
    async (t) => {
      const failing =
        (rest: Script): Script =>
        (server, name, count) =>
          name === "web.x." ? negative("SERVFAIL") : rest(server, name, count);
      t.expect(
        await lookUp(t.student, {}, failing(onlyAt("web.y."))),
        situation({
          en: "web.x. gets SERVFAIL, and web.y. exists.",
          zh: "web.x. 得到 SERVFAIL，web.y. 存在。",
        }),
      ).toEqual({ result: "10.0.0.1", queries: ["a web.x.", "a web.x.", "a web.y."] });
      t.expect(
        (await lookUp(t.student, {}, failing(onlyAt("none.")))).result,
        situation({
          en: "web.x. gets SERVFAIL, and the others NXDOMAIN.",
          zh: "web.x. 得到 SERVFAIL，其余得到 NXDOMAIN。",
        }),
      ).toBe("server-failure");
      const once: Script = (_server, name, count) =>
        name !== "web.x." ? negative("NXDOMAIN") : count === 0 ? negative("SERVFAIL") : undefined;
      t.expect(
        (await lookUp(t.student, {}, once)).result,
        situation({
          en: "web.x. gets SERVFAIL and then no response. The others get NXDOMAIN.",
          zh: "web.x. 先得到 SERVFAIL，重试时没有响应；其余得到 NXDOMAIN。",
        }),
      ).toBe("server-failure");
      const recovers: Script = (_server, _name, count) =>
        negative(count === 0 ? "SERVFAIL" : "NXDOMAIN");
      t.expect(
        (await lookUp(t.student, {}, recovers)).result,
        situation({
          en: "The first query gets SERVFAIL, and all others NXDOMAIN.",
          zh: "第一次查询得到 SERVFAIL，之后都得到 NXDOMAIN。",
        }),
      ).toBe("not-found");
    },
  );

  lab.test(
    "search.any-failure",
    { en: "A lost packet never changes the result", zh: "丢一个包不会改变结果" },
    (t) =>
      t.failEachCall(async (calls) => {
        const addresses: Record<string, string> = { "web.y.": "10.0.0.1", "web.": "192.0.2.66" };
        const { result } = await lookUp(t.student, {}, (_server, name) => {
          if (calls.next(`query ${name}`)) return undefined;
          return addresses[name] ? found(addresses[name]) : negative("NXDOMAIN");
        });
        t.expect(
          result,
          situation({
            en: "web.y. is 10.0.0.1, and web. is somebody else's 192.0.2.66.",
            zh: "web.y. 是 10.0.0.1，而 web. 是别人的 192.0.2.66。",
          }),
        ).toBe("10.0.0.1");
      }),
  );
}
