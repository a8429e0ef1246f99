import { beforeAll, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

const session = new Session({ kit: readClusterBundle(), drain, nodes: 2, addons: [] });

/** The commands' output, without the commands themselves. */
const run = async (...lines: string[]) =>
  (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();
const sh = (script: string) => run(`kubectl exec client -- sh -c '${script}'`);
const system = "kubectl -n kube-system";
const logs = () => run(`${system} logs -l k8s-app=kube-dns --tail=100`);
const rollOut = `${system} rollout status deploy/coredns --timeout=60s`;
const restart = [`${system} rollout restart deploy/coredns`, rollOut, "sleep 7"];

function configure(...directives: string[]): string {
  const Corefile = [".:53 {", "errors", "health", "ready", ...directives, "}"].join("\n");
  session.shell.files.set("patch.json", JSON.stringify({ data: { Corefile } }));
  return `${system} patch configmap coredns -p "$(cat patch.json)"`;
}

beforeAll(async () => {
  await run(
    "kubectl create deployment web --image=nginx",
    "kubectl expose deployment web --port=80",
    "kubectl run client --image=busybox -- sleep inf",
  );
  expect(await run("addon enable coredns")).toContain("successfully rolled out");
});

it("answers through the Service, and walks the search path for an outside name", async () => {
  expect(await sh("curl -s web")).toMatch(/^Hello from web-/);
  expect(await sh("dig web.default.svc.cluster.local")).toMatch(/local\.\t\d+\tIN\tA\t10\.96\./);
  await run(configure("log", "kubernetes cluster.local", "forward . /etc/resolv.conf"), "sleep 45");
  expect(await sh("getent hosts api.example.com")).toMatch(/^192\.0\.2\.10 +api\.example\.com$/);
  const queries = (await logs()).match(/IN api\.example\.com.*/g) ?? [];
  expect(queries.filter((line) => line.endsWith("NXDOMAIN"))).toHaveLength(6);
  expect(queries).toHaveLength(8);
});

it("loses queries to an ingress policy in kube-system, and why names it", async () => {
  session.shell.files.set(
    "closed.yaml",
    "{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: closed}, spec: {podSelector: {}}}",
  );
  await run(`${system} apply -f closed.yaml`);
  const start = session.live.sim.now;
  expect(await sh("nslookup web")).toContain("timed out");
  expect(session.live.sim.now - start).toBeGreaterThanOrEqual(10_000);
  expect(await run("why request web")).toMatch(/isolated by .*closed/);
  await run(`${system} delete -f closed.yaml`);
});

it("outlives the API server while it runs, but not across a restart", async () => {
  await run("fault cut coredns", "sleep 20");
  expect(await sh("nslookup web")).toContain("Address: 10.96.");
  await run("fault kill coredns", "sleep 30");
  const { items } = JSON.parse(await run(`${system} get pods -l k8s-app=kube-dns -o json`));
  expect(await sh(`nslookup web ${items[0].status.podIP}`)).toContain("web: SERVFAIL");
  expect(await sh("nslookup web")).toContain("connection refused");
  await run("fault heal", "sleep 45");
  expect(await sh("nslookup web")).toContain("Address: 10.96.");
});

it("hides an outage of live-dns until the cache's entry expires", async () => {
  await run(
    configure("kubernetes cluster.local {", "ttl 40", "}", "cache 40"),
    `${system} scale deploy/coredns --replicas=1`,
    `${system} set image deploy/coredns coredns=live-dns:1.0`,
    rollOut,
    "sleep 10",
  );
  const lookUp = () => sh("dig web.default.svc.cluster.local | head -1");
  expect(await lookUp()).toContain("NOERROR");
  await run("fault cut coredns", "sleep 30");
  expect(await lookUp()).toContain("NOERROR");
  await run("sleep 10");
  expect(await lookUp()).toContain("SERVFAIL");
  await run("fault heal", `${system} set image deploy/coredns coredns=coredns:1.12.1`, rollOut);
});

it("keeps the old Corefile after a bad reload, and crashes on it at the start", async () => {
  await run(configure("kubernetes cluster.local", "reload 2s"), ...restart);
  await run(configure("kubernets cluster.local"), "sleep 15");
  expect(await logs()).toMatch(/reload failed: .*Corefile:5 .* Unknown directive 'kubernets'/);
  expect(await sh("nslookup web")).toContain("Address: 10.96.");
  await run(`${system} delete pods -l k8s-app=kube-dns`, "sleep 5");
  expect(await run(`${system} get pods -l k8s-app=kube-dns`)).toMatch(/Error|CrashLoopBackOff/);
});
