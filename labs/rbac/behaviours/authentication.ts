import type { Authenticator, HttpRequest, UserInfo } from "@reconcile/api";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

interface Shown {
  readonly certificate?: { readonly commonName: string; readonly organizations: readonly string[] };
  readonly authorization?: string;
}

const sends = ({ certificate, authorization }: Shown): HttpRequest => ({
  method: "GET",
  url: "/api",
  headers: authorization === undefined ? {} : { authorization },
  ...(certificate === undefined ? {} : { peer: certificate }),
});

const tokens = (): Map<string, UserInfo> =>
  new Map([
    ["t-alice", { username: "alice", groups: ["devs"] }],
    ["t-robot", { username: "system:serviceaccount:shop:robot" }],
  ]);

/** Asks an authenticator who that is: `nothing: nobody`, `Bearer stolen: error: …`, `Bearer t-alice: alice [devs]`. */
function asker(t: Context) {
  const scene = new Scene(t);
  return (words: string, make: () => Authenticator, shown: Shown): Promise<string> =>
    scene
      .attempt(words, async () => {
        const result = await make().authenticateRequest(sends(shown));
        // Groups are a set: their order is up to the student.
        return result === undefined
          ? "nobody"
          : `${result.user.username ?? ""} [${[...(result.user.groups ?? [])].sort().join(", ")}]`;
      })
      .then((who) => `${words}: ${who}`);
}

const constant = (name: string, groups: string[] = []): Authenticator => ({
  authenticateRequest: async () => ({ user: { username: name, groups } }),
});
const silent: Authenticator = { authenticateRequest: async () => undefined };
const rejects = (message: string): Authenticator => ({
  authenticateRequest: async () => {
    throw new Error(message);
  },
});

export function authenticationTests(lab: Builder): void {
  lab.test(
    "authn.certificate",
    {
      en: "In a client certificate, the common name is the user and the organizations are the groups",
      zh: "客户端证书：CN 是用户，O 是组",
    },
    async (t) => {
      const ask = asker(t);
      const make = () => new t.student.authenticators.CertificateAuthenticator();
      t.expect(
        [
          await ask("certificate of system:node:n1", make, {
            certificate: { commonName: "system:node:n1", organizations: ["system:nodes", "east"] },
          }),
          await ask("no certificate", make, { authorization: "Bearer t-alice" }),
          await ask("a certificate without a common name", make, {
            certificate: { commonName: "", organizations: ["system:masters"] },
          }),
        ],
        {
          en: "A certificate of system:node:n1 with two organizations; no certificate; a certificate without a common name",
          zh: "system:node:n1 的证书，带两个 O；没有证书；证书没有 CN",
        },
      ).toEqual([
        "certificate of system:node:n1: system:node:n1 [east, system:nodes]",
        "no certificate: nobody",
        "a certificate without a common name: nobody",
      ]);
    },
  );

  lab.test(
    "authn.token",
    {
      en: "A valid bearer token identifies its user, an unknown one is rejected, and other credentials are ignored",
      zh: "Bearer 令牌代表它的所有者；未知的令牌要拒绝，其他类型的凭据则忽略",
    },
    async (t) => {
      const ask = asker(t);
      const make = () => new t.student.authenticators.BearerTokenAuthenticator(tokens());
      const cases = [
        ["Bearer t-alice", "alice [devs]"],
        ["bearer t-alice", "alice [devs]"],
        ["BEARER t-alice", "alice [devs]"],
        ["Bearer stolen", "error: invalid bearer token"],
        ["Bearer T-ALICE", "error: invalid bearer token"],
        ["Bearers t-alice", "nobody"],
        ["Bearer ", "nobody"],
        ["Basic YWxpY2U6eA==", "nobody"],
        ["Bearer", "nobody"],
        [undefined, "nobody"],
      ] as const;
      for (const [authorization, expected] of cases) {
        const words =
          authorization === undefined
            ? "no header authorization"
            : `authorization: ${authorization}`;
        t.expect(await ask(words, make, authorization === undefined ? {} : { authorization }), {
          en: `The user for ${words}`,
          zh: `请求${authorization === undefined ? "没有 authorization 头" : `带有 ${words}`}，来自谁？`,
        }).toBe(`${words}: ${expected}`);
      }
    },
  );

  lab.test(
    "authn.union",
    {
      en: "If one authenticator rejects a token, the next one may still accept it",
      zh: "逐个询问认证器：一个拒绝了，后面的仍可能认出用户",
    },
    async (t) => {
      const ask = asker(t);
      const of =
        (...all: Authenticator[]) =>
        () =>
          new t.student.union_authenticator.UnionAuthenticator(all);
      t.expect(
        [
          await ask(
            "nobody, then alice, then bob",
            of(silent, constant("alice"), constant("bob")),
            {},
          ),
          await ask("a rejection, then alice", of(rejects("expired"), constant("alice")), {}),
          await ask(
            "two rejections, and nobody",
            of(rejects("expired"), silent, rejects("unknown")),
            {},
          ),
          await ask("nobody, and nobody", of(silent, silent), {}),
        ],
        {
          en: "The result of a union of authenticators, which answer in turn: undefined, alice, bob; an error, alice; an error, undefined, an error; undefined, undefined",
          zh: "UnionAuthenticator 的结果，其中各认证器依次回答：不认识、alice、bob；拒绝、alice；拒绝、不认识、拒绝；不认识、不认识",
        },
      ).toEqual([
        "nobody, then alice, then bob: alice []",
        "a rejection, then alice: alice []",
        "two rejections, and nobody: error: expired, unknown",
        "nobody, and nobody: nobody",
      ]);
      const union = of({
        authenticateRequest: (sent) =>
          ("authorization" in sent.headers ? rejects("expired") : silent).authenticateRequest(sent),
      })();
      t.expect(
        [
          await ask("first", () => union, { authorization: "Bearer old" }),
          await ask("second", () => union, {}),
        ],
        {
          en: "Two requests to the same union. Its only authenticator rejects the first, and finds no credentials in the second",
          zh: "同一个 union 处理两个请求。它唯一的认证器拒绝了第一个，在第二个里没有找到凭据",
        },
      ).toEqual(["first: error: expired", "second: nobody"]);
    },
  );

  lab.test(
    "authn.fail-on-error",
    {
      en: "With failOnError, the first rejection is the result",
      zh: "设置了 failOnError，第一次拒绝就结束",
    },
    async (t) => {
      const ask = asker(t);
      const of =
        (...all: Authenticator[]) =>
        () =>
          new t.student.union_authenticator.UnionAuthenticator(all, { failOnError: true });
      t.expect(
        [
          await ask(
            "failOnError: a rejection, then alice",
            of(rejects("expired"), constant("alice")),
            {},
          ),
          await ask("failOnError: nobody, then alice", of(silent, constant("alice")), {}),
        ],
        {
          en: "The result of a union with failOnError, whose authenticators answer: an error, alice; undefined, alice",
          zh: "设置了 failOnError 的 UnionAuthenticator 的结果，其中各认证器依次回答：拒绝、alice；不认识、alice",
        },
      ).toEqual([
        "failOnError: a rejection, then alice: error: expired",
        "failOnError: nobody, then alice: alice []",
      ]);
    },
  );

  lab.test(
    "authn.group",
    {
      en: "Every user but the anonymous one is in system:authenticated, and only once",
      zh: "已认证的用户都属于 system:authenticated 组，不重复添加；匿名用户不属于它",
    },
    async (t) => {
      const ask = asker(t);
      const adder = (inner: Authenticator) => () =>
        new t.student.authenticators.AuthenticatedGroupAdder(inner);
      const anonymous = new t.student.authenticators.AnonymousAuthenticator();
      t.expect(
        [
          await ask("alice of devs", adder(constant("alice", ["devs"])), {}),
          await ask(
            "bob, who has the group already",
            adder(constant("bob", ["system:authenticated"])),
            {},
          ),
          await ask("nobody", adder(silent), {}),
          await ask("an anonymous user", adder(anonymous), {}),
        ],
        {
          en: "AuthenticatedGroupAdder around an authenticator that returns: alice, in devs; bob, who is already in the group; undefined; the anonymous user",
          zh: "AuthenticatedGroupAdder 的结果，里面的认证器分别返回：属于 devs 的 alice；已有该组的 bob；undefined；匿名用户",
        },
      ).toEqual([
        "alice of devs: alice [devs, system:authenticated]",
        "bob, who has the group already: bob [system:authenticated]",
        "nobody: nobody",
        "an anonymous user: system:anonymous [system:unauthenticated]",
      ]);
      const bare: Authenticator = {
        authenticateRequest: async () => ({ user: { username: "carol" } }),
      };
      for (const [words, inner, expected] of [
        ["carol, without groups", bare, "carol [system:authenticated]"],
        [
          "guest, in devs and system:unauthenticated",
          constant("guest", ["devs", "system:unauthenticated"]),
          "guest [devs, system:unauthenticated]",
        ],
        ["a rejection", rejects("expired"), "error: expired"],
      ] as const)
        t.expect(await ask(words, adder(inner), {}), {
          en: "The result of AuthenticatedGroupAdder",
          zh: "AuthenticatedGroupAdder 的结果",
        }).toBe(`${words}: ${expected}`);
    },
  );

  lab.test(
    "authn.shared-user",
    {
      en: "The group is added to a copy of the user, not to the original object",
      zh: "返回的用户带上这个组，但不能改动别处保存的用户对象",
    },
    async (t) => {
      const users = tokens();
      const ask = asker(t);
      const { AuthenticatedGroupAdder, BearerTokenAuthenticator } = t.student.authenticators;
      await ask(
        "Bearer t-alice",
        () => new AuthenticatedGroupAdder(new BearerTokenAuthenticator(users)),
        { authorization: "Bearer t-alice" },
      );
      const other = await new AuthenticatedGroupAdder({
        authenticateRequest: async () => ({
          user: { username: "alice", uid: "u-1", extra: { scopes: ["read"] } },
        }),
      }).authenticateRequest(sends({}));
      t.expect([other?.user.uid, other?.user.extra], {
        en: "uid and extra of a user after the group was added. They must be kept",
        zh: "加了组的用户的 uid 和 extra：关于用户的其他信息要保留",
      }).toEqual(["u-1", { scopes: ["read"] }]);
      t.expect(users.get("t-alice")?.groups, {
        en: "alice's groups in the table of tokens, after she was authenticated once. The table must not change",
        zh: "alice 认证过一次之后，令牌表里她的组（不应改变）",
      }).toEqual(["devs"]);
    },
  );

  lab.test(
    "authn.whole",
    {
      en: "Certificates come first, then tokens, then the anonymous user; an invalid token is never anonymous",
      zh: "合在一起：先证书，再令牌，最后匿名；令牌无效绝不当作匿名",
    },
    async (t) => {
      const ask = asker(t);
      const make = (anonymous: boolean) => () =>
        t.student.authentication.newAuthenticator({ tokens: tokens(), anonymous });
      const certificate = { commonName: "root", organizations: ["system:masters"] };
      t.expect(
        [
          await ask("a certificate and a token", make(true), {
            certificate,
            authorization: "Bearer t-alice",
          }),
          await ask("Bearer t-alice", make(true), { authorization: "Bearer t-alice" }),
          await ask("nothing", make(true), {}),
          await ask("Bearer stolen", make(true), { authorization: "Bearer stolen" }),
          await ask("nothing, anonymous: false", make(false), {}),
        ],
        {
          en: "A certificate and a token; only a token; no credentials; an unknown token; no credentials, with anonymous: false",
          zh: "请求来自谁：证书和令牌都有；只有令牌；没有凭据；令牌未知；没有凭据，而且 anonymous 为 false",
        },
      ).toEqual([
        "a certificate and a token: root [system:authenticated, system:masters]",
        "Bearer t-alice: alice [devs, system:authenticated]",
        "nothing: system:anonymous [system:unauthenticated]",
        "Bearer stolen: error: invalid bearer token",
        "nothing, anonymous: false: nobody",
      ]);
      const cases: [string, boolean, Shown, string][] = [
        [
          "a certificate and an unknown token",
          true,
          { certificate, authorization: "Bearer stolen" },
          "root [system:authenticated, system:masters]",
        ],
        [
          "Basic t-alice",
          true,
          { authorization: "Basic t-alice" },
          "system:anonymous [system:unauthenticated]",
        ],
        [
          "Bearer t-alice",
          false,
          { authorization: "Bearer t-alice" },
          "alice [devs, system:authenticated]",
        ],
        ["Bearer stolen", false, { authorization: "Bearer stolen" }, "error: invalid bearer token"],
      ];
      for (const [words, anonymous, shown, expected] of cases)
        t.expect(await ask(words, make(anonymous), shown), {
          en: `The result of newAuthenticator with anonymous: ${anonymous}`,
          zh: `anonymous 为 ${anonymous} 时 newAuthenticator 的结果`,
        }).toBe(`${words}: ${expected}`);
    },
  );
}
