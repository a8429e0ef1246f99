import { describe, expect, it } from "vitest";
import { responseHeaders } from "./response-headers.mjs";
import { contentSecurityPolicy, policyWithoutNonce } from "./security-headers";

const directives = (policy: string) =>
  new Map(policy.split("; ").map((part) => [part.split(" ")[0], part.split(" ").slice(1)]));

describe("content security policy", () => {
  it("lets no inline script run without the request's nonce", () => {
    const sources = directives(contentSecurityPolicy("abc", false)).get("script-src");
    expect(sources).toEqual(["'self'", "'nonce-abc'"]);
  });

  it("lets known scripts run by their hash, and a page for many readers has nothing else", () => {
    const alert = "'sha256-bhHHL3z2vDgxUt0W3dWQOrprscmda2Y5pLsLg4GF+pI='";
    const policy = contentSecurityPolicy("abc", false, ["alert(1)"]);
    expect(directives(policy).get("script-src")).toEqual(["'self'", alert, "'nonce-abc'"]);
    const forMany = directives(policyWithoutNonce(policy, "abc", ["alert(1)"]));
    expect(forMany.get("script-src")).toEqual(["'self'", alert, alert]);
    expect(forMany.size).toBe(directives(policy).size);
  });

  it("names no other origin and no wildcard", () => {
    const policy = contentSecurityPolicy("abc", false);
    expect(policy).not.toMatch(/https?:|wss?:|\*|unsafe-eval/);
  });

  it("does not lead a site that is served by plain http to https", () => {
    expect(contentSecurityPolicy("abc", false)).not.toContain("upgrade-insecure-requests");
    expect(JSON.stringify(responseHeaders)).not.toMatch(/strict-transport-security/i);
  });

  it("denies what it does not name, framing, plug-ins and foreign form targets", () => {
    const policy = directives(contentSecurityPolicy("abc", false));
    expect(policy.get("default-src")).toEqual(["'none'"]);
    expect(policy.get("frame-ancestors")).toEqual(["'none'"]);
    expect(policy.get("object-src")).toEqual(["'none'"]);
    expect(policy.get("base-uri")).toEqual(["'none'"]);
    expect(policy.get("form-action")).toEqual(["'self'"]);
  });
});
