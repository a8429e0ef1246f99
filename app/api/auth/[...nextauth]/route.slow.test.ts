import { mkdtempSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import path from "node:path";
import { parseCookie } from "cookie";
import { encode } from "next-auth/jwt";
import { afterAll, afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { findDirectRoute } from "@/app/api/direct-routes";
import { changePassword, endSessions, signInHere, type Viewer } from "@/lib/auth";
import { authOptions } from "@/lib/auth/next-auth";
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

const dataDir = mkdtempSync(path.join(tmpdir(), "reconcile-sessions-"));
vi.stubEnv("DATA_DIR", dataDir);
afterAll(() => rmSync(dataDir, { recursive: true }));

/** Stands in for the request that Next is handling. */
const next = vi.hoisted(() => {
  const current = {
    jar: new Map<string, string>(),
    lasting: new Set<string>(),
    headers: new Headers(),
  };
  const getAll = () => [...current.jar].map(([name, value]) => ({ name, value }));
  const get = (name: string) => getAll().find((cookie) => cookie.name === name);
  function set(name: string, value: string, { maxAge }: { maxAge?: number }): void {
    current.jar.set(name, value);
    if (maxAge) current.lasting.add(name);
    else current.lasting.delete(name);
  }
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
  /** The names of the cookies that outlast the browser. */
  readonly #lasting = new Set<string>();

  constructor(cookies: Iterable<[string, string]> = []) {
    this.jar = new Map(cookies);
  }

  request(path: string, init: RequestInit = {}): Request {
    const cookie = [...this.jar].map((pair) => pair.join("=")).join("; ");
    const request = new Request(site + path, { ...init, headers: { cookie } });
    Object.assign(next.current, {
      jar: this.jar,
      lasting: this.#lasting,
      headers: request.headers,
    });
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

  async launch(viewer: Viewer): Promise<void> {
    const { headers } = this.request("/api/lti/enter");
    await signInHere(database(), viewer, headers, { isFromLms: true });
    expect(await this.accountId()).toBe(viewer.id);
  }

  /** Which of the session's two cookies would be left if the browser quit now. */
  lastingCookies(): string[] {
    return [cookieName, "reader"].filter((name) => this.jar.has(name) && this.#lasting.has(name));
  }

  #takeCookies(headers: Iterable<readonly [string, string]>): void {
    for (const [header, text] of headers) {
      if (header !== "set-cookie") continue;
      const [name, value] = Object.entries(parseCookie(text))[0]!;
      if (value) this.jar.set(name, value);
      else this.jar.delete(name);
      if (/; (Expires|Max-Age)=/i.test(text)) this.#lasting.add(name);
      else this.#lasting.delete(name);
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

  it("happens, and removes the cookie, even if the database fails", async () => {
    const logged = vi.spyOn(console, "error").mockImplementation(() => undefined);
    onTestFinished(() => logged.mockRestore());
    const laptop = await signedIn(ada);
    const copy = new Browser(laptop.jar);
    vi.spyOn(database().$sql, "run").mockRejectedValueOnce(new Error("Connection terminated"));

    await laptop.auth("signout", {});

    expect(laptop.jar.has(cookieName)).toBe(false);
    expect(logged).toHaveBeenCalledWith(expect.stringContaining("sign-out"), expect.anything());
    expect(await copy.accountId()).toBeUndefined();

    await (await signedIn(ada)).auth("signout", {});
    expect(await database().endedSession.count(), "the next sign-out stores both").toBe(2);
  });
});

onEachDatabase("a session that an LMS's link starts", (databases) => {
  const both = [cookieName, "reader"];
  const password = "tide lantern orbit maple";
  let ada: Viewer;
  let browser: Browser;
  beforeEach(async () => {
    processState.database = await databases.fresh();
    ada = await person(database());
    browser = new Browser();
  });

  async function signInWithPassword({ id, email }: Viewer): Promise<void> {
    const data = { passwordHash: await hashPassword(password) };
    await database().user.update({ where: { id }, data });
    await browser.auth("callback/credentials", { email, password });
    expect(await browser.accountId()).toBe(id);
  }

  it("ends with the browser, whatever replaces its cookie", async () => {
    await browser.launch(ada);
    expect(browser.lastingCookies()).toEqual([]);

    const steps: Record<string, () => unknown> = {
      "the daily renewal": () => passDays(2),
      "next-auth's renewal": () => browser.auth("session"),
      "next-auth's update": () => browser.auth("session", {}),
      "another link": () => browser.launch(ada),
      "a new password": async () => {
        await changePassword(database(), ada, { next: password });
        await signInHere(database(), ada, browser.request("/api/account/password").headers);
      },
    };
    for (const [name, step] of Object.entries(steps)) {
      const before = browser.jar.get(cookieName);
      await step();
      expect(await browser.accountId(), name).toBe(ada.id);
      expect(browser.jar.get(cookieName), name).not.toBe(before);
      expect(browser.lastingCookies(), name).toEqual([]);
    }
  });

  it("still does after the computer was shared for a while", async () => {
    browser.jar.set("reconcile-shared", "1");
    await browser.launch(ada);
    browser.jar.delete("reconcile-shared");
    passDays(2);
    await browser.accountId();
    expect(browser.lastingCookies()).toEqual([]);
  });

  it("lasts in a browser where the same account had a lasting session", async () => {
    await signInWithPassword(ada);
    await browser.launch(ada);
    expect(browser.lastingCookies()).toEqual(both);
    await browser.auth("session");
    expect(browser.lastingCookies()).toEqual(both);
  });

  it("does not last because of another account's session, or an ended one", async () => {
    await signInWithPassword(await person(database()));
    await browser.launch(ada);
    expect(browser.lastingCookies()).toEqual([]);

    await signInWithPassword(ada);
    expect(browser.lastingCookies()).toEqual(both);
    await endSessions(database(), ada);
    await browser.launch(ada);
    expect(browser.lastingCookies()).toEqual([]);
  });

  it("still ends with the browser after a provider is connected", async () => {
    await browser.launch(ada);
    const { jwt } = authOptions(ada, (name) => browser.jar.get(name)).callbacks!;
    const user = { id: "7", userId: ada.id, sessionVersion: 1 };
    expect(await jwt!({ token: {}, user, account: null })).toMatchObject({
      isFromLms: true,
      endsWithBrowser: true,
    });
  });
});
