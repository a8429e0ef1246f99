import { afterEach, beforeAll, expect, it, vi } from "vitest";
import { renewedSession, sessionClaim, sessionCookie } from "./session-cookie";

const secret = "a secret that is only for tests, 1";
const day = 24 * 60 * 60_000;
beforeAll(() => {
  vi.stubEnv("NEXTAUTH_SECRET", secret);
  vi.stubEnv("GRADE_SECRET", "a secret that is only for tests, 2");
});
afterEach(() => {
  vi.useRealTimers();
});

it("a session is renewed once a day for whoever visits, under the name that it has", async () => {
  const start = Date.now();
  for (const https of [true, false]) {
    const cookie = await sessionCookie({ userId: "ada", sessionVersion: 3 }, https);
    const jar = (name: string) => (name === cookie.name ? cookie.value : undefined);
    expect(cookie.secure).toBe(https);
    const claim = await sessionClaim(jar, https);
    expect(claim).toMatchObject({ userId: "ada", sessionVersion: 3 });
    expect(await renewedSession(jar, https, start + 0.9 * day)).toBeNull();
    vi.useFakeTimers({ now: start + 29 * day, toFake: ["Date"] });
    const renewed = await renewedSession(jar, https);
    expect(renewed).toMatchObject({ name: cookie.name, secure: https, maxAge: 30 * 24 * 60 * 60 });
    vi.setSystemTime(start + 58 * day);
    expect(await sessionClaim(() => renewed?.value, https)).toEqual(claim);
    expect(await sessionClaim(jar, https)).toBeNull();
    expect(await renewedSession(jar, https)).toBeNull();
    vi.useRealTimers();
  }
});

it("a session ends with the browser while the computer is shared, also after a renewal", async () => {
  const { name, value } = await sessionCookie({ userId: "ada", sessionVersion: 3 }, false);
  const jar: Record<string, string> = { [name]: value, "reconcile-shared": "1" };
  async function visit(days = 0) {
    const renewed = await renewedSession((one) => jar[one], false, Date.now() + days * day);
    if (renewed) jar[name] = renewed.value;
    return renewed && (renewed.maxAge ?? "until the browser quits");
  }
  expect(await visit()).toBe("until the browser quits");
  expect(await visit()).toBeNull();
  expect(await visit(2)).toBe("until the browser quits");
  delete jar["reconcile-shared"];
  expect(await visit()).toBe(30 * 24 * 60 * 60);
});

it("what is no session of this server is left alone", async () => {
  expect(await renewedSession(() => undefined, true)).toBeNull();
  expect(await renewedSession(() => "made up", true)).toBeNull();
});
