import { expect, it, onTestFinished, vi } from "vitest";
import { compile } from "@/lib/grader/compile";
import { readLab } from "@/lib/lab-folder/sources";
import { drain } from "@/lib/sim/testing/drain";
import { root } from "../../shared/built-labs";
import { builtLabs, readClusterBundle } from "../../shared/cluster/built";
import { LocalRuns } from "./local-runs";

it("rewinds to before a deletion with a real client's write, and keeps the original", async () => {
  const stage = { kit: readClusterBundle(), drain, nodes: 1, startAt: 3_600_400 };
  const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;
  const runs = new LocalRuns(stage, opening, () => ({}), "en");
  async function type(line: string): Promise<string> {
    await runs.current.apply({ type: "run", lines: [line], isFast: true });
    return (await runs.current.tick(0)).map(({ text }) => text).join("");
  }
  const url = "/api/v1/namespaces/default/configmaps";
  await runs.current.tick(0);
  const body = JSON.stringify({ metadata: { name: "menu" } });
  void runs.current.roundTrip({
    method: "POST",
    url,
    headers: { "content-type": "application/json" },
    body,
  });
  const renewTime = new Date().toISOString().replace("Z", "000Z");
  void runs.current.roundTrip({
    method: "POST",
    url: "/apis/coordination.k8s.io/v1/namespaces/default/leases",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ metadata: { name: "lock" }, spec: { renewTime } }),
  });
  await type("sleep 4");
  const readLease = () => type("kubectl get lease lock -o yaml | grep renewTime");
  const lease = await readLease();
  expect(lease).toContain("renewTime:");
  const later = vi.spyOn(Date, "now").mockReturnValue(Date.now() + 600_000);
  onTestFinished(() => later.mockRestore());
  await type("kubectl delete configmap menu; fault stop scheduler; sleep 2");
  expect(await runs.execute("timeline")).toMatch(
    /0:05 {2}POST \S+configmaps\n.*0:09 {2}\$ kubectl delete.*\n.*stop scheduler, until 0:11/s,
  );
  const watching = runs.current.roundTrip({
    method: "GET",
    url: `${url}?watch=1&fieldSelector=metadata.name=menu`,
    headers: {},
  });
  await runs.current.tick(100);
  const { body: stream } = await watching;
  const nextEvent = typeof stream === "string" ? stream : stream.read();

  expect(await runs.execute("rewind 9:00")).toBe("Choose a time from 0:06 to 0:11.");
  expect(await runs.execute("rewind soon")).toContain("rewind M:SS");
  expect(await runs.execute("rewind 0:08")).toMatch(/ 0 .*stop scheduler\n\* 1 +0:08/);
  expect(await nextEvent).toBeUndefined();
  expect(await type("kubectl get configmap menu -o name")).toContain("configmap/menu");
  expect(await readLease()).toBe(lease);
  await runs.execute("branch 0");
  expect(await type("kubectl get configmap menu")).toContain("not found");
  expect(await runs.execute("kubectl get pods")).toBeUndefined();
});

it("runs the student's operator with its CRD, restarts it with new code, and has it in a branch", async () => {
  const lab = builtLabs().operator!;
  const { solution } = await readLab(root, "operator");
  const compileWith = (changes: object) => ({
    operator: compile({ ...lab.starter, ...solution, ...changes }, lab).modules.filter(
      ({ path }) => !(path in lab.starter),
    ),
  });
  const broken = 'export async function reconcile() { throw new Error("my mistake"); }';
  let parts = compileWith({ "operator.ts": broken });
  const opening = { seed: 1, locale: "en", lineup: { own: [], mistakes: [] } } as const;
  const runs = new LocalRuns({ kit: readClusterBundle(), drain }, opening, () => parts, "en");
  async function type(line: string): Promise<string> {
    await runs.current.apply({ type: "run", lines: [line], isFast: true });
    return (await runs.current.tick(0)).map(({ text }) => text).join("");
  }

  await runs.current.tick(0);
  expect(await type("kubectl apply -f db.yaml; sleep 3; journal etcd-operator")).toContain(
    "my mistake",
  );

  parts = compileWith({});
  expect(runs.current.switchParts(parts)).toEqual(["etcd-operator"]);
  expect(await type("sleep 40; kubectl get etcdclusters")).toMatch(/^db +3 +3 +True/m);

  await type("kubectl delete -f db.yaml; sleep 35; kubectl apply -f db.yaml");
  expect(await type("sleep 20; kubectl get etcdclusters")).toMatch(/^db +3 +3 +True/m);

  await runs.execute("rewind 0:45");
  expect(await type("kubectl get pods")).toMatch(/^db-2 .*Running/m);
});
