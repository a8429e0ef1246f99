import { createRequire } from "node:module";
import { parseCookie } from "cookie";
import { encode } from "next-auth/jwt";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { findDirectRoute } from "@/app/api/direct-routes";
import { signInHere, type Viewer } from "@/lib/auth";
import { hashPassword } from "@/lib/auth/password";
import { processState } from "@/lib/config/process-state";
import { database } from "@/lib/db";
import { person } from "@/lib/progress/testing";
import { onEachDatabase } from "@/tests/helpers/databases";
import { GET, POST } from "./route";

const site = "http://site.test";
const secret = "a secret that is only for tests, 1";
const cookieName = "next-auth.session-token";
const day = 24 * 60 * 60_000;

/** Stands in for the request that Next is handling. */
const next = vi.hoisted(() => {
  const current = { jar: new Map<string, string>(), headers: new Headers() };
  const getAll = () => [...current.jar].map(([name, value]) => ({ name, value }));
  const get = (name: string) => getAll().find((cookie) => cookie.name === name);
  const set = (name: string, value: string) => current.jar.set(name, value);
  return {
    current,
    headers: async () => current.headers,
    cookies: async () => ({ get, getAll, set }),
  };
});
vi.mock("next/headers", () => next);
// next-auth loads the module with `require`, which Vitest does not mock.
const require = createRequire(import.meta.url);
require.cache[require.resolve("next/headers")] = { exports: next } as NodeJS.Module;
vi.mock("@/lib/site/startup", () => ({ serverReady: () => Promise.resolve() }));
vi.stubEnv("NEXTAUTH_URL", site);
vi.stubEnv("NEXTAUTH_SECRET", secret);
vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");

class Browser {
  readonly jar: Map<string, string>;

  constructor(cookies: Iterable<[string, string]> = []) {
    this.jar = new Map(cookies);
  }

  request(path: string, init: RequestInit = {}): Request {
    const cookie = [...this.jar].map((pair) => pair.join("=")).join("; ");
    const request = new Request(site + path, { ...init, headers: { cookie } });
    Object.assign(next.current, { jar: this.jar, headers: request.headers });
    return Object.assign(request, { nextUrl: new URL(request.url) });
  }

  async auth(path: string, fields?: Record<string, string>): Promise<Record<string, string>> {
    const form = fields && { ...fields, ...(await this.auth("csrf")), json: "true" };
    const init = form && { method: "POST", body: new URLSearchParams(form) };
    const response = await (form ? POST : GET)(this.request(`/api/auth/${path}`, init) as never, {
      params: Promise.resolve({ nextauth: path.split("/") }),
    });
    this.#takeCookies(response.headers);
    return response.json();
  }

  /** Asks a route that bypasses Next, and that renews the session when it is due. */
  async accountId(): Promise<string | undefined> {
    const route = findDirectRoute("GET", "/api/viewer")!;
    const { headers, body } = await route(this.request("/api/viewer"));
    this.#takeCookies(headers);
    return (JSON.parse(body as string) as { viewer: Viewer | null }).viewer?.id;
  }

  #takeCookies(headers: Iterable<readonly [string, string]>): void {
    for (const [header, text] of headers) {
      if (header !== "set-cookie") continue;
      const [name, value] = Object.entries(parseCookie(text))[0]!;
      if (value) this.jar.set(name, value);
      else this.jar.delete(name);
    }
  }
}

/** Its token has exactly the fields that 1.6 issued. */
async function signedIn({ id }: Viewer): Promise<Browser> {
  const token = { sub: id, sessionVersion: 1, endsWithBrowser: false };
  return new Browser([[cookieName, await encode({ token, secret })]]);
}

function passDays(days: number): void {
  const now = Date.now() + days * day;
  vi.useFakeTimers({ toFake: ["Date"] });
  vi.setSystemTime(now);
}

afterEach(() => void vi.useRealTimers());

onEachDatabase("ending a session", (databases) => {
  let ada: Viewer;
  beforeEach(async () => {
    processState.database = await databases.fresh();
    ada = await person(database());
  });

  it("refuses all of its tokens after Sign out, and leaves other devices signed in", async () => {
    const laptop = await signedIn(ada);
    const phone = await signedIn(ada);
    const copies = [new Browser(laptop.jar)];
    await laptop.auth("session");
    copies.push(new Browser(laptop.jar));
    passDays(2);
    expect(await laptop.accountId()).toBe(ada.id);
    copies.push(new Browser(laptop.jar));
    expect(new Set(copies.map(({ jar }) => jar.get(cookieName))).size).toBe(3);

    await laptop.auth("signout", {});

    for (const copy of copies) {
      expect(await copy.accountId()).toBeUndefined();
      expect(await copy.auth("session")).toEqual({});
    }
    expect(await phone.accountId()).toBe(ada.id);
  });

  it("forgets it once its tokens have expired, which no visit can put off", async () => {
    const laptop = await signedIn(ada);
    const copy = new Browser(laptop.jar);
    await laptop.auth("signout", {});

    for (const days of [29, 3]) {
      passDays(days);
      await (await signedIn(ada)).auth("signout", {});
      await copy.auth("session");
      expect(await copy.accountId()).toBeUndefined();
    }
    expect(await database().endedSession.count()).toBe(2);
  });

  it("happens when another sign-in replaces its cookie", async () => {
    const bob = await person(database());
    const password = "tide lantern orbit maple";
    const data = { passwordHash: await hashPassword(password) };
    await database().user.update({ where: { id: bob.id }, data });
    const browser = await signedIn(ada);
    const first = new Browser(browser.jar);

    await browser.auth("callback/credentials", { email: bob.email, password });
    const second = new Browser(browser.jar);
    expect([await first.accountId(), await second.accountId()]).toEqual([undefined, bob.id]);

    await signInHere(database(), ada, browser.request("/api/lti/enter").headers);
    expect([await second.accountId(), await browser.accountId()]).toEqual([undefined, ada.id]);
  });

  it("also ends the claim of a sign-up to the guest's work, which a renewal keeps", async () => {
    const browser = new Browser();
    const { headers } = browser.request("/api/account");
    await signInHere(database(), ada, headers, { isSignUp: true });
    passDays(2);
    await browser.accountId();
    await browser.accountId();
    expect(browser.jar.get("reader")).toMatch(/\.new$/);

    await signInHere(database(), ada, browser.request("/api/lti/enter").headers);
    await browser.accountId();
    expect(browser.jar.get("reader")?.split(".").slice(1)).toEqual([ada.id]);
  });

  it("still removes the cookie if the database fails", async () => {
    const logged = vi.spyOn(console, "error").mockImplementation(() => undefined);
    onTestFinished(() => logged.mockRestore());
    const laptop = await signedIn(ada);
    vi.spyOn(database().$sql, "run").mockRejectedValueOnce(new Error("The disk is full."));

    await laptop.auth("signout", {});

    expect(laptop.jar.has(cookieName)).toBe(false);
    expect(logged).toHaveBeenCalledWith(expect.stringContaining("sign-out"), expect.anything());
  });
});
