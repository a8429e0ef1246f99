import {
  isResourceExpired,
  newServiceUnavailable,
  newTooManyRequests,
  type ListOptions,
} from "@reconcile/api";
import { errorsIn } from "@/labs/world/rejections";
import { censusSelector, PagedServer, type Paging } from "../play/paged-server";
import { expectWithin } from "./budget";
import type { Builder, Context } from "./student";

const pods = { shop: 700, search: 401 };
const requests = {
  en: "Requests sent by one call to countPods",
  zh: "调用一次 countPods 发出的请求数",
};

function count(t: Context, server: PagedServer) {
  const list = (options: ListOptions) => {
    expectWithin(t, server.requests, 50, requests);
    return server.list(options);
  };
  return t.student.census.countPods(list, censusSelector);
}

export async function expectCensus(t: Context, paging: Paging): Promise<PagedServer> {
  const server = new PagedServer(paging);
  const counts = await count(t, server);
  expectWithin(t, server.largestPage, 500, {
    en: "Pods in the largest response",
    zh: "最大的一次响应包含的 Pod 数",
  });
  t.expect(Object.fromEntries(counts), {
    en: "countPods returned the wrong number of pods per namespace",
    zh: "countPods 返回的各命名空间的 Pod 数不对",
  }).toEqual(paging.pods);
  return server;
}

export function pagesTests(lab: Builder): void {
  lab.test(
    "pages.all",
    { en: "A long list is read in pages of 500", zh: "长列表按每页 500 个读取" },
    async (t) => {
      expectWithin(t, (await expectCensus(t, { pods })).requests, 3, requests);
    },
  );
  lab.test(
    "pages.short",
    { en: "A short or empty page doesn't end the list", zh: "某一页不满甚至为空，不代表列表结束" },
    async (t) => {
      await expectCensus(t, {
        pods: { shop: 30 },
        pageSize: (request) => (request === 2 ? 0 : 12),
      });
    },
  );
  lab.test(
    "pages.expired",
    { en: "After an expired token, the count starts over", zh: "令牌过期后从头统计" },
    async (t) => {
      await expectCensus(t, { pods, expires: (request) => request === 2 });
    },
  );
  lab.test(
    "pages.gives-up",
    { en: "countPods gives up after the third expired token", zh: "令牌第三次过期就放弃" },
    async (t) => {
      const server = new PagedServer({
        pods,
        pageSize: () => 5,
        expires: (request) => request < 20,
      });
      const threw = await count(t, server).then(() => false, isResourceExpired);
      t.expect(
        { starts: server.starts, threw },
        {
          en: "The token kept expiring. countPods should start the list three times, and then throw the 410",
          zh: "令牌不断过期。countPods 应从头读三次，然后抛出 410",
        },
      ).toEqual({ starts: 3, threw: true });
    },
  );
  lab.test(
    "pages.other-errors",
    { en: "Other errors are thrown without a retry", zh: "其他错误直接抛出，不重试" },
    async (t) => {
      let calls = 0;
      const busy = async () => {
        expectWithin(t, ++calls, 1, {
          en: "Requests sent to a server that responds with 429",
          zh: "向返回 429 的服务端发出的请求数",
        });
        throw newTooManyRequests("try again later", 1);
      };
      const threw = await t.student.census.countPods(busy, censusSelector).then(
        () => false,
        () => true,
      );
      t.expect(
        { calls, threw },
        {
          en: "The server responded with 429. countPods should throw it after one request",
          zh: "服务端返回了 429。countPods 应只发一个请求，然后抛出这个错误",
        },
      ).toEqual({ calls: 1, threw: true });
    },
  );

  lab.test(
    "pages.last",
    { en: "An empty token ends the list, like a missing one", zh: "令牌为空字符串时列表同样结束" },
    async (t) => {
      for (const metadata of [{ continue: "" }, { resourceVersion: "7" }]) {
        let sent = 0;
        const list = async ({ limit }: ListOptions) => {
          expectWithin(t, ++sent, 1, {
            en: `Requests for a list whose only page has the metadata ${JSON.stringify(metadata)}`,
            zh: `列表只有一页，metadata 为 ${JSON.stringify(metadata)} 时的请求数`,
          });
          t.expect(limit, {
            en: "Each request should have a limit of 500",
            zh: "每个请求的 limit 应为 500",
          }).toBe(500);
          return {
            metadata,
            items: ["a", "b", "a"].map((namespace) => ({ metadata: { namespace } })),
          };
        };
        t.expect(Object.fromEntries(await t.student.census.countPods(list, censusSelector)), {
          en: 'The only page has two pods in the namespace "a" and one in "b". They should be counted by namespace',
          zh: "只有一页，其中两个 Pod 在命名空间 a，一个在 b，应按命名空间计数",
        }).toEqual({ a: 2, b: 1 });
      }
    },
  );

  lab.test(
    "pages.twice",
    {
      en: "Every call to countPods tolerates two expired tokens",
      zh: "每次统计都允许令牌过期两次",
    },
    async (t) => {
      for (const shop of [5, 6]) {
        await expectCensus(t, {
          pods: { shop },
          pageSize: () => 2,
          expires: (request) => request === 3 || request === 5,
        });
      }
    },
  );

  lab.test(
    "pages.progress",
    {
      en: "A successful page doesn't reset the count of expired tokens",
      zh: "中途读取成功，不会把令牌过期的次数清零",
    },
    async (t) => {
      const server = new PagedServer({
        pods: { shop: 8 },
        pageSize: () => 2,
        expires: (request) => request % 3 === 0 && request < 10,
      });
      t.expect(await count(t, server).then(() => false, isResourceExpired), {
        en: "The token expired three times, each time after two pages. countPods should throw the 410",
        zh: "每读完两页令牌就过期，一共三次。countPods 应抛出 410",
      }).toBe(true);
    },
  );

  lab.test(
    "pages.any-failure",
    {
      en: "An error on any page is thrown, not turned into a partial count",
      zh: "任何一页出错都要抛出，不能返回不完整的统计",
    },
    async (t) => {
      await t.failEachCall(
        async (calls) => {
          const server = new PagedServer({
            pods: { shop: 4 },
            pageSize: () => 2,
            expires: (request) => request === 2,
          });
          const error = newServiceUnavailable("etcd is down");
          const ended = await count(
            t,
            calls.wrap("server", server, () => error),
          ).then(
            (counts) => `counts ${counts.get("shop")} pods`,
            (thrown) =>
              errorsIn(thrown).includes(error) ? "throws the 503" : `throws ${String(thrown)}`,
          );
          t.expect(ended, {
            en: "The list has two pages, and its token expires once. countPods should return the full count, or throw if a request fails with 503",
            zh: "列表共两页，令牌过期一次。countPods 应返回完整的统计；如果某个请求返回 503，则应抛出",
          }).toBe(calls.failed ? "throws the 503" : "counts 4 pods");
        },
        { perName: 4 },
      );
    },
  );
}
