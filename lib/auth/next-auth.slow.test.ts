import http from "node:http";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
// The handler below its adapters to frameworks; the package does not export it by name.
import { AuthHandler, type RequestInternal } from "../../node_modules/next-auth/core/index.js";
import { onEachDatabase } from "@/tests/helpers/databases";
import {
  type ClaimsIn,
  type Person,
  startOidcProvider,
  type TestProvider,
} from "@/tests/helpers/oidc-provider";
import { startProxy, stubProxySettings } from "@/tests/helpers/proxy";
import { environment } from "@/lib/config";
import type * as dbModule from "@/lib/db";
import type { Database } from "@/lib/db";
import { fetchResponse } from "@/lib/network/client";
import { signUp } from "./accounts";
import { authOptions } from "./next-auth";
import { externalProviders } from "./provider-buttons";
import type { Viewer } from "./viewer";

const current = vi.hoisted(() => ({ db: undefined as unknown }));
vi.mock("@/lib/network/client", () => ({ fetchResponse: vi.fn() }));
vi.mock("@/lib/db", async (original) => ({
  ...(await original<typeof dbModule>()),
  database: () => current.db,
}));

const site = "http://site.test";
let provider: TestProvider;
beforeAll(async () => {
  // It reminds that it keeps everything in memory.
  const said = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  provider = await startOidcProvider({
    id: "reconcile",
    secret: "shared",
    redirectUri: `${site}/api/auth/callback/oidc`,
  });
  said.mockRestore();
  Object.assign(process.env, {
    OIDC_ISSUER: provider.issuer,
    OIDC_CLIENT_ID: "reconcile",
    OIDC_CLIENT_SECRET: "shared",
    OIDC_NAME: "Campus",
    NEXTAUTH_URL: site,
    NEXTAUTH_SECRET: "a secret that is only for tests, 1",
    GRADE_SECRET: "a secret that is only for tests, 2",
  });
});
afterAll(() => provider.stop());

/** A browser: keeps cookies between requests to next-auth. */
class Browser {
  readonly #cookies: Record<string, string> = {};
  readonly #linkTo: Viewer | null;
  constructor(linkTo: Viewer | null = null) {
    this.#linkTo = linkTo;
  }

  async ask(request: Partial<RequestInternal> & Pick<RequestInternal, "action">) {
    const answer = await AuthHandler({
      req: {
        method: "GET",
        headers: {},
        query: {},
        cookies: this.#cookies,
        origin: `${site}/api/auth`,
        ...request,
      },
      options: authOptions(this.#linkTo, (name) => this.#cookies[name]),
    });
    for (const { name, value } of answer.cookies ?? []) this.#cookies[name] = value;
    return answer;
  }

  /** Presses the provider's button; where it leads. */
  async leave(): Promise<string> {
    const { csrfToken } = (await this.ask({ action: "csrf" })).body as { csrfToken: string };
    const there = await this.ask({
      action: "signin",
      providerId: "oidc",
      method: "POST",
      body: { csrfToken, callbackUrl: `${site}/en` },
    });
    return there.redirect ?? "";
  }

  /** Goes to the provider and comes back; where to, and as whom. */
  async signIn(
    person: Person,
    claimsIn: ClaimsIn = "userinfo",
  ): Promise<{ redirect: string | undefined; userId: string | undefined }> {
    Object.assign(provider, { person, claimsIn });
    const back = await provider.visit(await this.leave());
    const { redirect } = await this.ask({
      action: "callback",
      providerId: "oidc",
      query: Object.fromEntries(back.searchParams),
    });
    const session = (await this.ask({ action: "session" })).body as { claim?: { userId?: string } };
    return { redirect, userId: session.claim?.userId };
  }
}

const ada = { sub: "1", email: "Ada@example.org", email_verified: true, name: "Ada" };

it("a provider has time to answer, as a slow link needs it", async () => {
  const asked = vi.spyOn(http, "request");
  await new Browser().leave();
  expect(asked.mock.calls.map(([, options]) => (options as http.RequestOptions).timeout)).toEqual([
    15_000,
  ]);
  asked.mockRestore();
});

describe("the sign-in buttons", () => {
  it("are those of the providers that are configured", () => {
    expect(externalProviders()).toEqual([{ id: "oidc", name: "Campus" }]);
  });
});

onEachDatabase("signing in through GitHub", (databases) => {
  /** Runs our part of the callback, with these answers in place of GitHub's API. */
  async function signIn(emails: Response) {
    Object.assign(environment(), { GITHUB_ID: "id", GITHUB_SECRET: "secret" });
    onTestFinished(() => void Object.assign(environment(), { GITHUB_ID: undefined }));
    vi.mocked(fetchResponse).mockResolvedValue(emails);
    const { providers, callbacks } = authOptions();
    const { userinfo } = providers.find(({ id }) => id === "github")!.options;
    const profile = await userinfo.request({
      client: { userinfo: async () => ({ id: 7, email: "public@example.org" }) },
      tokens: { access_token: "token" },
    });
    const account = { type: "oauth", provider: "github", providerAccountId: "7" } as const;
    return callbacks!.signIn!({ user: { id: "7", name: "Ada" }, account, profile });
  }

  it("takes the primary address, and only if GitHub has verified it", async () => {
    const db = (current.db = await databases.fresh());
    const addresses = (verified: boolean) =>
      Response.json([
        { email: "other@example.org", primary: false, verified: true },
        { email: "ada@example.org", primary: true, verified },
      ]);
    for (const answer of [addresses(false), new Response("", { status: 403 })])
      expect(await signIn(answer)).toContain("error=email-unverified");
    expect(await signIn(addresses(true))).toBe(true);
    expect(await db.user.findMany()).toMatchObject([{ email: "ada@example.org", name: "Ada" }]);
  });
});

onEachDatabase("signing in through OpenID Connect", (databases) => {
  const fresh = async (): Promise<Database> => {
    const db = await databases.fresh();
    current.db = db;
    return db;
  };

  it.each(["userinfo", "id-token"] as const)(
    "makes an account at first, and finds it the next time, where the provider says who it is in the %s",
    async (claimsIn) => {
      const db = await fresh();
      const first = await new Browser().signIn(ada, claimsIn);
      expect(first.redirect).toBe(`${site}/en`);
      expect(await db.user.findMany()).toMatchObject([
        { id: first.userId, email: "ada@example.org", name: "Ada" },
      ]);
      expect(
        (await new Browser().signIn({ ...ada, email: "moved@example.org" }, claimsIn)).userId,
      ).toBe(first.userId);
    },
  );

  it("sends every request to the provider through the proxy", async () => {
    await fresh();
    const proxy = await startProxy(provider.issuer);
    stubProxySettings({ HTTP_PROXY: proxy.url });
    expect((await new Browser().signIn(ada)).redirect).toBe(`${site}/en`);
    const endpoints = new Set(proxy.seen.map((line) => line.split("/").at(-1)));
    expect([...endpoints]).toEqual(["openid-configuration", "token", "jwks", "me"]);
  });

  it("sends back with a code, and signs nobody in, when the address may be somebody else's", async () => {
    const db = await fresh();
    for (const claimsIn of ["userinfo", "id-token"] as const) {
      expect(await new Browser().signIn({ ...ada, email_verified: false }, claimsIn)).toEqual({
        redirect: `/sign-in?error=email-unverified&callbackUrl=${encodeURIComponent(`${site}/en`)}`,
        userId: undefined,
      });
    }
    await signUp(
      db,
      { email: "ada@example.org", password: "tide lantern orbit maple", name: "Ada" },
      "a",
    );
    expect(await new Browser().signIn(ada)).toEqual({
      redirect: expect.stringContaining("/sign-in?error=link-required") as string,
      userId: undefined,
    });
  });

  it("accepts an address without email_verified only from a provider that the host trusts", async () => {
    const db = await fresh();
    const warned = vi.spyOn(console, "warn").mockImplementation(() => undefined);
    onTestFinished(() => warned.mockRestore());
    const signIn = async (person: Person) =>
      (await new Browser().signIn(person, "id-token")).userId;
    const entra = { sub: "2", email: "lei@example.edu", name: "Lei" };
    expect(await signIn(entra)).toBeUndefined();
    expect(warned).toHaveBeenCalledWith(expect.stringContaining("OIDC_TRUST_EMAIL=1"));

    Object.assign(environment(), { OIDC_TRUST_EMAIL: "1" });
    onTestFinished(() => void Object.assign(environment(), { OIDC_TRUST_EMAIL: "0" }));
    for (const doubt of [{ email_verified: false }, { xms_edov: false }, { email: undefined }])
      expect(await signIn({ ...entra, ...doubt })).toBeUndefined();
    const id = await signIn(entra);
    expect(await db.user.findMany()).toMatchObject([{ id, email: entra.email }]);
  });

  it("connects the provider to the account of somebody who asked for it", async () => {
    const db = await fresh();
    const viewer = await signUp(
      db,
      { email: "ada@example.org", password: "tide lantern orbit maple", name: "Ada" },
      "a",
    );
    expect((await new Browser(viewer).signIn(ada)).userId).toBe(viewer.id);
    expect((await new Browser().signIn(ada)).userId).toBe(viewer.id);
  });

  it("refuses an answer that is not to this browser's question", async () => {
    const db = await fresh();
    const said = vi.spyOn(console, "error").mockImplementation(() => undefined);
    const browser = new Browser();
    await browser.ask({ action: "csrf" });
    const { redirect } = await browser.ask({
      action: "callback",
      providerId: "oidc",
      query: { code: "code", state: "made up" },
    });
    expect(redirect).toContain("error");
    expect(said).toHaveBeenCalledWith("next-auth: OAUTH_CALLBACK_ERROR", expect.anything());
    said.mockRestore();
    expect(await db.user.count()).toBe(0);
  });
});
