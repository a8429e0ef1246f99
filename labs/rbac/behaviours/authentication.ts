import type { Authenticator, HttpRequest, UserInfo } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { Scene } from "./scene";
import type { Builder, Context } from "./student";

interface Shown {
  readonly certificate?: { readonly commonName: string; readonly organizations: readonly string[] };
  readonly authorization?: string;
}

const sends = ({ certificate, authorization }: Shown): HttpRequest =>
  frozen<HttpRequest>({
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
          en: "A certificate should identify its user and groups. With no certificate or no common name, the result should be undefined (shown as nobody)",
          zh: "应从证书得到用户和组。没有证书或证书没有 CN 时，应返回 undefined（显示为 nobody）",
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
      zh: "有效的 Bearer 令牌对应其用户，未知的令牌被拒绝，其他凭据被忽略",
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
          en: `BearerTokenAuthenticator returned the wrong result for ${words}`,
          zh: `请求${authorization === undefined ? "没有 authorization 头" : `带有 ${words}`}，BearerTokenAuthenticator 的结果不对`,
        }).toBe(`${words}: ${expected}`);
      }
    },
  );

  lab.test(
    "authn.union",
    {
      en: "If one authenticator rejects a token, the next one may still accept it",
      zh: "令牌被一个认证器拒绝后，下一个仍可能接受",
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
          en: "UnionAuthenticator should return the first user found. If no user is found, it should reject with all the errors, or return undefined if there were none",
          zh: "UnionAuthenticator 应返回第一个识别出的用户。识别不出时，有错误就合并抛出，没有错误就返回 undefined",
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
          en: "A union's only authenticator rejects the first request and finds no credentials in the second. The first error should not affect the second request",
          zh: "UnionAuthenticator 里唯一的认证器拒绝了第一个请求，在第二个请求里没有找到凭据。第一个错误不应影响第二个请求",
        },
      ).toEqual(["first: error: expired", "second: nobody"]);
    },
  );

  lab.test(
    "authn.fail-on-error",
    {
      en: "With failOnError, the union stops at the first rejection",
      zh: "设置 failOnError 后，遇到第一个错误就停止",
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
          en: "With failOnError, UnionAuthenticator should stop at a rejection, but continue past undefined",
          zh: "设置 failOnError 后，UnionAuthenticator 遇到错误应停止，遇到 undefined 则应继续",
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
      en: "system:authenticated is added once to every user except the anonymous one",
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
          en: "AuthenticatedGroupAdder should add system:authenticated only to an authenticated user who does not have it yet",
          zh: "AuthenticatedGroupAdder 只应给已认证、且还不在该组的用户加上 system:authenticated",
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
      ] as const) {
        t.expect(await ask(words, adder(inner), {}), {
          en: "AuthenticatedGroupAdder returned the wrong result",
          zh: "AuthenticatedGroupAdder 的结果不对",
        }).toBe(`${words}: ${expected}`);
      }
    },
  );

  lab.test(
    "authn.shared-user",
    {
      en: "The group is added to a copy of the user, not to the original object",
      zh: "组加在用户对象的副本上，不修改原对象",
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
      t.expect(
        { uid: other?.user.uid, extra: other?.user.extra },
        {
          en: "Adding the group should preserve the user's uid and extra",
          zh: "添加组之后，应保留用户的 uid 和 extra",
        },
      ).toEqual({ uid: "u-1", extra: { scopes: ["read"] } });
      t.expect(users.get("t-alice")?.groups, {
        en: "Authenticating alice should not modify her groups in the token map",
        zh: "认证 alice 之后，令牌表里她的组不应改变",
      }).toEqual(["devs"]);
    },
  );

  lab.test(
    "authn.whole",
    {
      en: "newAuthenticator tries certificates, then tokens, then anonymous, and rejects invalid tokens",
      zh: "newAuthenticator 依次尝试证书、令牌和匿名，令牌无效则拒绝",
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
          en: "newAuthenticator should prefer a certificate to a token. It should use the anonymous user only if that is enabled and there are no credentials",
          zh: "newAuthenticator 应优先使用证书，其次是令牌。只有没有凭据且允许匿名时，才当作匿名用户",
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
      for (const [words, anonymous, shown, expected] of cases) {
        t.expect(await ask(words, make(anonymous), shown), {
          en: `With anonymous: ${anonymous}, newAuthenticator returned the wrong result`,
          zh: `anonymous 为 ${anonymous} 时，newAuthenticator 的结果不对`,
        }).toBe(`${words}: ${expected}`);
      }
    },
  );
}
