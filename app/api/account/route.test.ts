import type * as nodeCrypto from "node:crypto";
import { beforeAll, expect, it, vi } from "vitest";
import { onEachDatabase } from "@/tests/helpers/databases";
import type * as dbModule from "@/lib/db";

const site = "https://learn.example";
const current = vi.hoisted(() => ({
  db: undefined as unknown,
  cookies: new Map<string, string>(),
  headers: new Headers(),
}));
vi.mock("@/lib/db", async (original) => ({
  ...(await original<typeof dbModule>()),
  database: () => current.db,
}));
// Cheaper than in earnest; how much work it is, is looked at elsewhere.
vi.mock("node:crypto", async (original) => {
  const crypto = await original<typeof nodeCrypto>();
  const scrypt = (
    password: string,
    salt: Buffer,
    length: number,
    _options: object,
    done: (error: Error | null, key: Buffer) => void,
  ) => {
    crypto.scrypt(password, salt, length, { N: 16 }, done);
  };
  return { ...crypto, scrypt };
});
vi.mock("@/lib/site/startup", () => ({ serverReady: () => Promise.resolve() }));
vi.mock("next/headers", () => ({
  headers: () => Promise.resolve(current.headers),
  cookies: () =>
    Promise.resolve({
      get: (name: string) =>
        current.cookies.has(name) ? { value: current.cookies.get(name) } : undefined,
      set: (name: string, value: string) => current.cookies.set(name, value),
    }),
}));

beforeAll(() => {
  Object.assign(process.env, {
    NEXTAUTH_URL: site,
    NEXTAUTH_SECRET: "a secret that is only for tests, 1",
    GRADE_SECRET: "a secret that is only for tests, 2",
  });
});

const sent = () => [...current.cookies].map(([name, value]) => `${name}=${value}`).join("; ");

/** What a browser that has the site open at its public address sends through a proxy. */
async function post(
  path: "account" | "account/password",
  body: object,
  proxied: Record<string, string>,
): Promise<{ status: number; code?: string }> {
  const { POST } = path === "account" ? await import("./route") : await import("./password/route");
  const request = new Request(`http://127.0.0.1:3000/api/${path}`, {
    method: "POST",
    headers: { origin: site, "content-type": "application/json", cookie: sent(), ...proxied },
    body: JSON.stringify(body),
  });
  current.headers = request.headers;
  const answer = await POST(request, { params: Promise.resolve({}) });
  return { status: answer.status, ...((await answer.json()) as object) };
}

async function whoAmI(): Promise<unknown> {
  const { GET } = await import("../viewer/route");
  return (
    (await (
      await GET(new Request(`${site}/api/viewer`, { headers: { cookie: sent() } }), {
        params: Promise.resolve({}),
      })
    ).json()) as { viewer: { email: string } | null }
  ).viewer?.email;
}

const ada = { name: "Ada", email: "ada@example.test", password: "tide lantern orbit maple" };

it.each([
  ["that passes the name on", { host: "learn.example" }],
  ["that says nothing", { host: "127.0.0.1:3000" }],
  ["that adds the port", { host: "learn.example:443" }],
  ["behind another", { host: "inner.test", "x-forwarded-host": "learn.example, inner.test" }],
])("forms are accepted behind a proxy %s", async (_which, proxied) => {
  expect(await post("account", { ...ada, password: "short" }, proxied)).toMatchObject({
    status: 422,
    code: "password-short",
  });
});

it("another site's page signs nobody up", async () => {
  current.cookies.clear();
  expect(
    await post("account", {}, { host: "learn.example", "sec-fetch-site": "cross-site" }),
  ).toMatchObject({ status: 403, code: "cross-site" });
  const said = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  expect(
    await post("account", {}, { host: "learn.example", origin: "https://evil.test" }),
  ).toMatchObject({ status: 403, code: "cross-site" });
  said.mockRestore();
});

onEachDatabase("a session", (databases) => {
  it("begins with the account, goes on after a change of the password, and ends everywhere else", async () => {
    current.db = await databases.fresh();
    current.cookies.clear();
    expect(await post("account", ada, {})).toMatchObject({ status: 201 });
    expect(await whoAmI()).toBe(ada.email);
    expect([...current.cookies.keys()]).toContain("__Secure-next-auth.session-token");

    const elsewhere = new Map(current.cookies);
    expect(
      await post(
        "account/password",
        { current: ada.password, next: "quiet copper river ninety" },
        {},
      ),
    ).toMatchObject({ status: 200 });
    expect(await whoAmI()).toBe(ada.email);
    current.cookies = elsewhere;
    expect(await whoAmI()).toBeUndefined();
    // What a page tells apart from a server that cannot be reached.
    expect(await post("account/password", { next: "quiet copper river ninety" }, {})).toMatchObject(
      { status: 401, code: "sign-in-required" },
    );
  });
});
