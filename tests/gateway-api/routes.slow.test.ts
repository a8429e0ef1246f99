/**
 * The rules of the Gateway API's core conformance cases for HTTPRoutes, restated with our own objects.
 * A title ends with the names of the cases that it covers: https://github.com/kubernetes-sigs/gateway-api/tree/v1.6.1/conformance/tests
 */
import type { Pod } from "@reconcile/api";
import { beforeAll, beforeEach, describe, expect, it } from "vitest";
import type { HTTPRoute } from "@/labs/gateway-api/solution/api";
import { tally } from "@/labs/gateway-api/play/requests";
import {
  addressOf,
  apply,
  backend,
  expectResponses,
  gateway,
  install,
  listenerStatus,
  object,
  reset,
  responseTo,
  route,
  routeStatus,
  rule,
  run,
  session,
  stored,
} from "./cluster";
import { grant, headers, healthy, https, nearMisses, onListeners, served } from "./fixtures";

beforeAll(install);
beforeEach(reset);

describe("an HTTPRoute's parents", () => {
  it("serve it, and its status follows its generation (HTTPRouteSimpleSameNamespace, HTTPRouteObservedGenerationBump)", async () => {
    for (const [i, name] of ["a", "b"].entries()) {
      await apply(route("r", [rule(name)], { parentRefs: [{ name: "edge" }] }));
      await expectResponses({ "/": name });
      expect(routeStatus("r")).toEqual([served]);
      const { conditions } = stored<HTTPRoute>("httproutes", "r").status!.parents[0]!;
      expect(conditions.map((one) => one.observedGeneration)).toEqual([i + 1, i + 1]);
    }
  });

  it("admit another namespace only if a listener says so (HTTPRouteInvalidCrossNamespaceParentRef, HTTPRouteCrossNamespace)", async () => {
    await apply(route("other/r", [rule("far")]));
    expect(routeStatus("r")).toEqual(["Accepted=False/NotAllowedByListeners ResolvedRefs"]);
    expect(listenerStatus()).toEqual([`http [HTTPRoute] 0 ${healthy}`]);
    const selector = { matchLabels: { "kubernetes.io/metadata.name": "other" } };
    await apply(
      gateway("edge", [{ allowedRoutes: { namespaces: { from: "Selector", selector } } }]),
    );
    expect(routeStatus("r")).toEqual([served]);
    await expectResponses({ "/": "far" });
  });

  it("must have the listener that it names (HTTPRouteInvalidParentRefNotMatchingSectionName)", async () => {
    await apply(route("r", [rule("a")], onListeners("typo")));
    expect(routeStatus("r")).toEqual(["Accepted=False/NoMatchingParent ResolvedRefs"]);
    expect(listenerStatus()).toEqual([`http [HTTPRoute] 0 ${healthy}`]);
  });

  it("each serve only their own routes (HTTPRouteMultipleGateways)", async () => {
    const parents = (...names: string[]) => ({ parentRefs: names.map((name) => ({ name })) });
    await apply(
      gateway("second"),
      route("both", [rule("a", "/both")], parents("edge", "second")),
      route("one", [rule("b")]),
      route("two", [rule("c")], parents("second")),
    );
    expect(routeStatus("both")).toEqual([served, served]);
    await expectResponses({ "/both": "a", "/": "b" });
    await expectResponses({ "/both": "a", "/": "c" }, "second");
  });

  it("serve it only for the hosts that both have (HTTPRouteHostnameIntersection)", async () => {
    await apply(
      gateway("edge", [
        { name: "one", hostname: "www.x.test" },
        { name: "many", hostname: "*.y.test" },
      ]),
      gateway("open"),
      route("r1", [rule("a", "/1")], { hostnames: ["www.x.test", "z.test", "*.z.test"] }),
      route("r2", [rule("b", "/2")], { hostnames: ["y.test", "p.y.test", "p.q.y.test"] }),
      route("r3", [rule("c", "/3")], { hostnames: ["*.x.test"] }),
      route("r4", [rule("a", "/4")], { hostnames: ["*.y.test"] }),
      route("r5", [rule("b", "/5")], { hostnames: ["y.test", "ftp.x.test"] }),
      route("r6", [rule("c")], { hostnames: ["z.test"], parentRefs: [{ name: "open" }] }),
    );
    await expectResponses({
      "www.x.test/1": "a",
      "www.x.test:8443/1": "a",
      "z.test/1": "404",
      "p.y.test/1": "404",
      "p.y.test/2": "b",
      "p.q.y.test/2": "b",
      "y.test/2": "404",
      "r.y.test/2": "404",
      "www.x.test/3": "c",
      "ftp.x.test/3": "404",
      "www.x.test/0": "404",
      "r.s.y.test/4": "a",
      "y.test/4": "404",
      "y.test/5": "404",
      "ftp.x.test/5": "404",
    });
    await expectResponses({ "z.test/": "c", "www.z.test/": "404" }, "open");
    expect(routeStatus("r5")).toEqual(["Accepted=False/NoMatchingListenerHostname ResolvedRefs"]);
    expect(listenerStatus()).toEqual(
      ["one", "many"].map((one) => `${one} [HTTPRoute] 2 ${healthy}`),
    );
  });

  it("choose the most specific listener (HTTPRouteListenerHostnameMatching)", async () => {
    const hostnames = ["*.x.test", "x.test", "www.x.test", "*.y.test"];
    await apply(
      gateway(
        "edge",
        hostnames.map((hostname, i) => ({ name: `l${i}`, hostname })),
      ),
      route("r1", [rule("c")], onListeners("l0", "l3")),
      route("r2", [rule("a")], onListeners("l1")),
      route("r3", [rule("b")], onListeners("l2")),
    );
    await expectResponses({
      "x.test/": "a",
      "www.x.test/": "b",
      "p.x.test/": "c",
      "p.q.y.test/": "c",
      "y.test/": "404",
      "z.test/": "404",
    });
  });

  it("may be HTTPS listeners, without real encryption (HTTPRouteHTTPSListener)", async () => {
    const named = https({ name: "cert" }, { name: "named", hostname: "y.test" });
    await apply(
      gateway("edge", [https({ name: "cert" }), named]),
      route("r1", [rule("a")], { hostnames: ["x.test"] }),
      route("r2", [rule("b")], onListeners("named")),
    );
    await expectResponses({
      "https://x.test/": "a",
      "https://y.test/": "b",
      "https://z.test/": "404",
    });
  });
});

describe("an HTTPRoute's matches", () => {
  it("can ask for an exact path (HTTPRouteExactPathMatching)", async () => {
    await apply(route("r", [rule("a", "=/p"), rule("b", "=/q")]));
    await expectResponses({
      "/p": "a",
      "/q": "b",
      "/": "404",
      "/p/1": "404",
      "/q/": "404",
      "/Q": "404",
    });
  });

  it("prefer exact paths, and then long prefixes (HTTPRoutePathMatchOrder)", async () => {
    const rules = [rule("c", "/p/"), rule("a", "/p/q/"), rule("b", "/p/q/r")];
    await apply(route("r", [...rules, rule("a", "=/p"), rule("b", "=/p/x"), rule("c", "=/p/q/r")]));
    await expectResponses({
      "/p": "a",
      "/p/x": "b",
      "/p/q/r": "c",
      "/p/q/r/s": "b",
      "/p/q/s": "a",
      "/p/s": "c",
    });
  });

  it("need all their headers, and more headers win (HTTPRouteHeaderMatching)", async () => {
    await apply(
      route("r", [
        rule("a", headers({ tier: "gold" })),
        rule("b", headers({ tier: "gold", zone: "eu" })),
        rule("c", headers({ zone: "us" }), headers({ zone: "asia" })),
      ]),
    );
    await expectResponses({
      "/ Tier:gold": "a",
      "/ Tier:gold Zone:eu": "b",
      "/ Tier:gold Zone:us": "a",
      "/ Zone:us": "c",
      "/ Zone:asia": "c",
      "/ Zone:eu": "404",
      "/ Rank:gold": "404",
    });
  });

  it("compete within a route and across routes (HTTPRouteMatching, HTTPRouteMatchingAcrossRoutes)", async () => {
    const old = rule("a", "/", headers({ beta: "no" }));
    const next = rule("b", "/new", headers({ beta: "yes" }));
    const expected = {
      "x.test/": "a",
      "x.test/p Beta:no": "a",
      "x.test/ Beta:yes": "b",
      "x.test/new": "b",
      "x.test/new/": "b",
      "x.test/new/1": "b",
      "x.test/news": "a",
      "x.test/p/new": "a",
    };
    await apply(route("r", [old, next]));
    await expectResponses(expected);
    await apply(
      route("r", [old], { hostnames: ["x.test", "y.test"] }),
      route("s", [next], { hostnames: ["x.test"] }),
    );
    await expectResponses({ ...expected, "y.test/new": "a" });
  });
});

describe("an HTTPRoute's backends", () => {
  it("answer 500 if they are no Service, or do not exist (HTTPRouteInvalidBackendRefUnknownKind, HTTPRouteInvalidNonExistentBackendRef)", async () => {
    const bucket = backend("a", { group: "example.com", kind: "Bucket" });
    await apply(route("r", [{ backendRefs: [bucket] }]), route("s", [rule("missing", "/s")]));
    expect(routeStatus("r")).toEqual(["Accepted ResolvedRefs=False/InvalidKind"]);
    expect(routeStatus("s")).toEqual(["Accepted ResolvedRefs=False/BackendNotFound"]);
    await expectResponses({ "/": "500", "/s": "500" });
  });

  it("answer 500 if there are none (HTTPRouteNoBackendRefs)", async () => {
    const without = (path: string, backendRefs?: []) => ({ ...rule("a", path), backendRefs });
    await apply(route("r", [without("=/p"), without("=/q", []), rule("a")]));
    await expectResponses({ "/p": "500", "/q": "500", "/r": "a" });
  });

  it("need a grant in another namespace, for as long as they are used (HTTPRouteInvalidCrossNamespaceBackendRef, HTTPRouteInvalidReferenceGrant, HTTPRoutePartiallyInvalidViaInvalidReferenceGrant, HTTPRouteReferenceGrant)", async () => {
    const from = { kind: "HTTPRoute" };
    const to = { kind: "Service", name: "far" };
    const expectRefusal = async () => {
      expect(routeStatus("r")).toEqual(["Accepted ResolvedRefs=False/RefNotPermitted"]);
      await expectResponses({ "/far": "500", "/": "a" });
    };
    await apply(route("r", [rule("other/far", "/far"), rule("a")]));
    await expectRefusal();
    await apply(...nearMisses(from, to));
    await expectRefusal();
    await apply(grant("other/right", from, to));
    expect(routeStatus("r")).toEqual([served]);
    await expectResponses({ "/far": "far" });
    await run("kubectl delete referencegrant right -n other", "sleep 1");
    await expectRefusal();
  });

  it("share requests by weight (HTTPRouteWeight)", async () => {
    const weights = Object.entries({ a: 4, b: 1, c: 0 });
    await apply(
      route("r", [{ backendRefs: weights.map(([name, weight]) => backend(name, { weight })) }]),
    );
    const responses: string[] = [];
    while (responses.length < 100) responses.push(await responseTo("/"));
    const { a = 0, ...others } = tally(responses);
    expect(Math.abs(a - 80)).toBeLessThanOrEqual(2);
    expect(others).toEqual({ b: 100 - a });
  });

  it("may be headless, or have hand-made slices (HTTPRouteServiceTypes)", async () => {
    const ports = [{ name: "web", port: 80, targetPort: 3000 }];
    const ip = session.live.stored.get<Pod>("pods/default", "b")!.status!.podIP;
    const slice = (name: string) =>
      object("EndpointSlice", name, {
        apiVersion: "discovery.k8s.io/v1",
        metadata: { name, labels: { "kubernetes.io/service-name": name } },
        addressType: "IPv4",
        endpoints: [{ addresses: [ip] }],
        ports: [{ name: "web", port: 3000 }],
      });
    await apply(
      object("Service", "headless", {
        spec: { clusterIP: "None", selector: { name: "a" }, ports },
      }),
      object("Service", "manual", { spec: { ports } }),
      object("Service", "both", { spec: { clusterIP: "None", ports } }),
      ...["manual", "both"].map(slice),
      route(
        "r",
        ["headless", "manual", "both"].map((name) => rule(name, `/${name}`)),
      ),
    );
    await expectResponses({ "/headless": "a", "/manual": "b", "/both": "b" });
  });
});

describe("an HTTPRoute's filters", () => {
  it("redirect to another host (HTTPRouteRedirectHostAndStatus)", async () => {
    const redirect = (value: string, statusCode?: number) => ({
      matches: [{ path: { value } }],
      filters: [{ type: "RequestRedirect", requestRedirect: { hostname: "new.test", statusCode } }],
    });
    await apply(route("r", [redirect("/p"), redirect("/q", 301)]));
    expect(await run(`curl -I ${addressOf()}/p/1`)).toBe(
      "HTTP/1.1 302 Found\nlocation: http://new.test/p/1",
    );
    expect(await run(`curl -I ${addressOf()}/q`)).toMatch(/^HTTP\/1.1 301 .*\n.*new.test\/q$/);
  });

  it("set, add and remove a request's headers, in any case (HTTPRouteRequestHeaderModifier)", async () => {
    const pairs = (...names: string[]) => names.map((name) => ({ name, value: "new" }));
    const requestHeaderModifier = {
      set: pairs("S1", "S2"),
      add: pairs("A1", "A2"),
      remove: ["Gone"],
    };
    const filters = [{ type: "RequestHeaderModifier", requestHeaderModifier }];
    await apply(route("r", [{ ...rule("a"), filters }]));
    const sent = ["s1", "a1", "gone", "kept"].map((name) => `-H '${name}: old'`).join(" ");
    expect((await run(`curl ${sent} ${addressOf()}`)).split("\n").slice(1).sort()).toEqual([
      ...["a1: old,new", "a2: new", `host: ${addressOf()}`],
      ...["kept: old", "s1: new", "s2: new"],
    ]);
  });
});
