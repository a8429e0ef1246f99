import { afterAll, describe, expect, it, onTestFinished, vi } from "vitest";
import { Problem } from "@/lib/i18n/problem";
import { checkSameSite, problemResponse } from "./json-route";
import { readJson } from "./request-body";

const said = vi.spyOn(console, "warn").mockImplementation(() => undefined);
afterAll(() => said.mockRestore());

const request = (headers: Record<string, string>) =>
  new Request("http://site.test/api/x", {
    method: "POST",
    headers: { host: "site.test", "content-type": "application/json", ...headers },
  });
const code = (headers: Record<string, string>, configured?: string) => {
  try {
    checkSameSite(request(headers), configured);
    return "accepted";
  } catch (error) {
    return error instanceof Problem ? error.code : error;
  }
};

describe("a request that changes something", () => {
  it.each([
    [
      "this site's page",
      { "sec-fetch-site": "same-origin", origin: "http://site.test" },
      "accepted",
    ],
    [
      "this site by plain http, where browsers say less",
      { origin: "http://site.test" },
      "accepted",
    ],
    [
      "this site behind a proxy that says so",
      { origin: "http://learn.test", host: "10.0.0.1", "x-forwarded-host": "learn.test" },
      "accepted",
    ],
    [
      "this site behind two proxies",
      {
        origin: "http://learn.test",
        host: "10.0.0.1",
        "x-forwarded-host": "learn.test, inner.test",
      },
      "accepted",
    ],
    [
      "this site behind a proxy that names the usual port",
      { origin: "https://learn.test", host: "learn.test:443" },
      "accepted",
    ],
    ["a program", {}, "accepted"],
    ["another site", { "sec-fetch-site": "cross-site", origin: "https://evil.test" }, "cross-site"],
    ["a neighbouring subdomain", { "sec-fetch-site": "same-site" }, "cross-site"],
    ["another site in an old browser", { origin: "https://evil.test" }, "cross-site"],
    ["a sandboxed frame", { origin: "null" }, "cross-site"],
    ["another port of this host", { origin: "http://site.test:8080" }, "cross-site"],
    ["a form", { "content-type": "text/plain" }, "bad-request"],
  ])("of %s: %s → %s", (_who, headers, outcome) => {
    expect(code(headers)).toBe(outcome);
  });
});

describe("a page by plain http behind a proxy that hides its address", () => {
  const headers = { origin: "http://learn.test", host: "127.0.0.1:3000" };

  it("is this site's when the address is configured, and another's is not", () => {
    expect(code(headers, "http://learn.test/")).toBe("accepted");
    expect(code({ ...headers, origin: "http://evil.test" }, "http://learn.test")).toBe(
      "cross-site",
    );
    expect(
      code(
        { ...headers, origin: "https://learn.test", "sec-fetch-site": "cross-site" },
        "https://learn.test",
      ),
    ).toBe("cross-site");
  });

  it("is refused otherwise, and the log says once what came and what to set", () => {
    said.mockClear();
    expect([code(headers), code(headers)]).toEqual(["cross-site", "cross-site"]);
    expect(said.mock.calls.map(String)).toEqual([
      expect.stringMatching(
        /http:\/\/learn\.test.*Host: 127\.0\.0\.1:3000, X-Forwarded-Host: \(none\).*set NEXTAUTH_URL/,
      ),
    ]);
  });
});

describe("what a request says", () => {
  const read = (body: string, maxBytes = 1_000) =>
    readJson(new Request("http://site.test/api/x", { method: "POST", body }), maxBytes);

  it("is JSON of a bounded size, in which a source may speak of NUL and nothing may be one", async () => {
    expect(await read('{"a":"\\\\u0000 \\u0001"}')).toEqual({ a: "\\u0000 \u0001" });
    for (const body of [{ files: { "a.ts": "\0" } }, { "a.ts": ["\\\0"] }, { "a.ts\0": 1 }]) {
      await expect(read(JSON.stringify(body))).rejects.toMatchObject({
        status: 400,
        message: expect.stringMatching(/^a\.ts: The text contains a NUL/),
      });
    }
    for (const body of ["{", "[".repeat(900)])
      await expect(read(body)).rejects.toMatchObject({ code: "bad-request" });
    await expect(read(JSON.stringify("x".repeat(1_000)))).rejects.toMatchObject({
      code: "too-large",
      text: {
        en: expect.stringContaining("the limit is 1 kB"),
        zh: expect.stringContaining("1 kB"),
      },
    });
  });

  it("has a bounded depth and number of values, not counting what is in strings", async () => {
    await expect(read(`${"[".repeat(33)}${"]".repeat(33)}`)).rejects.toMatchObject({ status: 400 });
    await expect(read(`[${"0,".repeat(100_000)}0]`, 1e6)).rejects.toMatchObject({ status: 413 });
    const text = `\\"${"[,".repeat(100_001)}`;
    expect(await read(JSON.stringify([text]), 1e6)).toEqual([text]);
    const afterBackslash = `["\\\\",${"0,".repeat(100_000)}0]`;
    await expect(read(afterBackslash, 1e6)).rejects.toMatchObject({ status: 413 });
  });

  it("has no lone surrogates, except in source files", async () => {
    const files = { "a.ts": "\ud800" };
    expect(await read(JSON.stringify({ ids: ["a\udc00😀"], files }))).toEqual({
      ids: ["a\ufffd😀"],
      files,
    });
  });
});

describe("an error's answer", () => {
  it("has a status, a code and words in both languages", async () => {
    const answer = problemResponse(new Problem("too-many-requests", { retryAfter: 12 }));
    const response = new Response(answer.body, answer);
    expect([response.status, response.headers.get("retry-after")]).toEqual([429, "12"]);
    expect(await response.json()).toMatchObject({
      code: "too-many-requests",
      message: {
        en: expect.stringContaining("Too many") as string,
        zh: expect.stringContaining("次数") as string,
      },
    });
  });

  it.each([
    ["the proxy's", "from-nginx-0001", /^from-nginx-0001$/],
    ["a new", "not an id", /^[0-9a-f]{16}$/],
  ])("and its log line have %s request id", async (_, sent, expected) => {
    const logged = vi.spyOn(console, "error").mockImplementation(() => undefined);
    onTestFinished(() => logged.mockRestore());
    const error = new Error("broken");
    const answer = problemResponse(error, request({ "x-request-id": sent }));
    const { requestId } = await new Response(answer.body).json();
    expect(requestId).toMatch(expected);
    expect(logged.mock.calls).toEqual([
      ["request failed", { requestId, method: "POST", path: "/api/x" }, error],
    ]);
  });
});
