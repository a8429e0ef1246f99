/**
 * The rules of the Gateway API's core conformance cases for Gateways, restated with our own objects, and the behavior beyond them.
 * A title ends with the names of the cases that it covers: https://github.com/kubernetes-sigs/gateway-api/tree/v1.6.1/conformance/tests
 */
import { beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { FullGateway, GatewayClass } from "@/cluster/kubernetes/controllers/gateway-api/kinds";
import {
  apply,
  certificate,
  expectResponses,
  gateway,
  gatewayStatus,
  install,
  listenerStatus,
  reset,
  route,
  routeStatus,
  rule,
  run,
  stored,
  summary,
} from "./cluster";
import { closedBy, grant, healthy, https, nearMisses, onListeners } from "./fixtures";

beforeAll(install);
beforeEach(reset);

describe("a Gateway", () => {
  it("is accepted only if one of its listeners is (GatewayListenerUnsupportedProtocol)", async () => {
    const odd = { name: "odd", protocol: "GOPHER", port: 70 };
    await apply(gateway("none", [odd]), gateway("some", [{}, odd]));
    expect(gatewayStatus("none")).toMatch(/^Accepted=False\/ListenersNotValid /);
    expect(gatewayStatus("some")).toBe("Accepted=True/ListenersNotValid Programmed");
    expect(listenerStatus("some")).toEqual([
      `http [HTTPRoute] 0 ${healthy}`,
      "odd [] 0 Accepted=False/UnsupportedProtocol Programmed=False/Invalid ResolvedRefs",
    ]);
  });

  it("is refused with parameters that cannot be read (GatewayInvalidParametersRef)", async () => {
    const parametersRef = { group: "example.com", kind: "Tuning", name: "fast" };
    await apply(gateway("edge", [{}], { infrastructure: { parametersRef } }));
    expect(gatewayStatus()).toMatch(/^Accepted=False\/InvalidParameters /);
  });

  it("reports unknown kinds of routes, and keeps the known ones (GatewayInvalidRouteKind)", async () => {
    const taking = (name: string, port: number, ...kinds: string[]) => ({
      name,
      port,
      allowedRoutes: { kinds: kinds.map((kind) => ({ kind })) },
    });
    await apply(gateway("edge", [taking("x", 80, "Mail"), taking("y", 81, "Mail", "HTTPRoute")]));
    const conditions = "Accepted Programmed ResolvedRefs=False/InvalidRouteKinds";
    expect(listenerStatus()).toEqual([`x [] 0 ${conditions}`, `y [HTTPRoute] 0 ${conditions}`]);
  });

  it("needs a well-formed Secret as its certificate (GatewayInvalidTLSConfiguration)", async () => {
    const refs = [
      { name: "missing" },
      { name: "cert", group: "example.com" },
      { name: "cert", kind: "ConfigMap" },
      { name: "garbled" },
    ];
    const listeners = refs.map((ref, i) => https(ref, { name: `l${i}`, port: 443 + i }));
    await apply(certificate("garbled", String), gateway("edge", listeners));
    expect(listenerStatus()).toEqual(
      refs.map((_, i) => `l${i} [HTTPRoute] 0 ${closedBy("InvalidCertificateRef")}`),
    );
  });

  it("follows its listeners and its generation (GatewayModifyListeners, GatewayObservedGenerationBump)", async () => {
    const secure = https({ name: "cert" });
    await apply(route("r", [rule("a")]), gateway("edge", [{}, secure]));
    expect(listenerStatus()).toEqual(
      ["http", "https"].map((one) => `${one} [HTTPRoute] 1 ${healthy}`),
    );
    await apply(gateway("edge", [secure]));
    expect(listenerStatus()).toEqual([`https [HTTPRoute] 1 ${healthy}`]);
    await expectResponses({ "/": "refused", "https://any.test/": "a" });
    const { conditions = [], listeners = [] } = stored<FullGateway>("gateways", "edge").status!;
    const all = [...conditions, ...listeners.flatMap((one) => one.conditions)];
    expect(all.map((one) => one.observedGeneration)).toEqual([3, 3, 3, 3, 3]);
  });

  it("needs a grant for another namespace's Secret (GatewaySecretMissingReferenceGrant, GatewaySecretInvalidReferenceGrant, GatewaySecretReferenceGrantSpecific, GatewaySecretReferenceGrantAllInNamespace)", async () => {
    const from = { kind: "Gateway" };
    const to = { kind: "Secret", name: "cert" };
    const refused = [`https [HTTPRoute] 0 ${closedBy("RefNotPermitted")}`];
    await apply(gateway("edge", [https({ namespace: "other", name: "cert" })]));
    expect(listenerStatus()).toEqual(refused);
    await apply(...nearMisses(from, to));
    expect(listenerStatus()).toEqual(refused);
    for (const granted of [to, { kind: "Secret" }]) {
      await apply(grant("other/right", from, granted));
      expect(listenerStatus()).toEqual([`https [HTTPRoute] 0 ${healthy}`]);
    }
  });

  it("counts accepted routes, even on a broken listener (GatewayWithAttachedRoutes)", async () => {
    await apply(
      gateway("edge", [{ hostname: "x.test" }, https({ name: "missing" })]),
      route("one", [rule("a")], onListeners("http")),
      route("two", [rule("b")], onListeners("http")),
      route("stranger", [rule("b")], { ...onListeners("http"), hostnames: ["y.test"] }),
      route("broken", [rule("missing")], onListeners("https")),
    );
    expect(listenerStatus()).toEqual([
      `http [HTTPRoute] 2 ${healthy}`,
      `https [HTTPRoute] 1 ${closedBy("InvalidCertificateRef")}`,
    ]);
    expect(routeStatus("broken")).toEqual(["Accepted ResolvedRefs=False/BackendNotFound"]);
  });

  it("has a class whose status follows its generation (GatewayClassObservedGenerationBump)", async () => {
    const patch = `kubectl patch gc reconcile --type=merge -p '{"spec":{"description":"new"}}'`;
    await run(patch, "sleep 1");
    const { conditions } = stored<GatewayClass>("gatewayclasses", "reconcile").status!;
    expect([summary(conditions), conditions?.[0]?.observedGeneration]).toEqual(["Accepted", 2]);
  });
});

describe("beyond the core cases", () => {
  it("matches methods and queries, rewrites paths and follows redirects", async () => {
    const path = { type: "ReplacePrefixMatch", replacePrefixMatch: "/" };
    const toHTTPS = { type: "RequestRedirect", requestRedirect: { scheme: "https" } };
    const rules = [
      { ...rule("a", "/api"), filters: [{ type: "URLRewrite", urlRewrite: { path } }] },
      rule("b", { method: "POST" }),
      rule("c", { queryParams: [{ name: "v", value: "2" }] }),
    ];
    await apply(
      gateway("edge", [{}, https({ name: "cert" })]),
      route("plain", [{ filters: [toHTTPS] }], onListeners("http")),
      route("secure", rules, { ...onListeners("https"), hostnames: ["x.test"] }),
    );
    expect(await run("curl -sL x.test/api/cart")).toMatch(/^GET \/cart reached default\/a/);
    expect(await run("curl -s -X POST https://x.test")).toMatch(/^POST \/ reached default\/b/);
    await expectResponses({ "https://x.test/?v=2&v=1": "c", "https://x.test/?v=1": "404" });
  });

  it("reports what is not simulated", async () => {
    await apply(
      gateway("fixed", [{}], { addresses: [{ value: "192.0.2.1" }] }),
      route("r", [{ ...rule("a"), timeouts: { request: "1s" } }]),
    );
    expect(gatewayStatus("fixed")).toMatch(/^Accepted=False\/UnsupportedAddress /);
    expect(routeStatus("r")).toEqual(["Accepted=False/UnsupportedValue ResolvedRefs"]);
    expect(await run("why httproute/r")).toContain("The field timeouts is not simulated.");
  });

  it("keeps the last table while the controller is down, and `why` names the fault", async () => {
    await apply(route("r", [rule("a")]));
    await run("fault stop gateway-controller");
    await apply(route("r", [rule("b")]));
    await expectResponses({ "/": "a" });
    expect(await run("why httproute/r")).toMatch(/No controller has processed[^]*fault stop/);
    await run("fault heal", "sleep 3");
    await expectResponses({ "/": "b" });
  });
});
