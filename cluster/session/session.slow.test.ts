import { describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { mistakes } from "@/cluster/live/mistakes";
import { Session, type SessionOptions } from "./session";
import { swappableParts } from "@/cluster/live/swappable-parts";

const kit = readClusterBundle();
const start = (options: Partial<SessionOptions> = {}) => new Session({ kit, drain, ...options });

describe("switching a part", () => {
  it("offers a famous mistake for every part", () => {
    expect(swappableParts.filter(({ lab }) => !kit.mistakes[lab]?.length)).toEqual([]);
  });

  it("changes the running cluster's behavior and keeps its objects", async () => {
    const session = start({ nodes: 1 });
    const { demo, symptom } = mistakes.rbac!;
    expect(await session.play(demo)).toMatch(/^no$/m);
    expect(session.live.switchParts({ rbac: kit.mistakes.rbac! })).toEqual(["apiserver"]);
    expect(await session.play(demo.slice(-2))).toMatch(symptom);

    const broken = {
      rbac: [{ id: "resolver", imports: {}, code: "(() => { throw new Error('oops'); })" }],
    };
    expect(() => session.live.switchParts(broken)).toThrow("oops");
    expect(await session.play(demo.slice(-1))).toMatch(symptom);
  });
});

describe("the controllers", () => {
  it("evict a pod when its toleration runs out, and collect dependents unless they are orphaned", async () => {
    const session = start({ nodes: 1 });
    const tolerations = [
      { key: "sick", operator: "Exists", effect: "NoExecute", tolerationSeconds: 5 },
    ];
    await session.play([
      "kubectl run web --image=web",
      `kubectl patch pod web -p '${JSON.stringify({ spec: { tolerations } })}'`,
      "sleep 2",
      "kubectl taint node n1 sick:NoExecute",
    ]);
    expect(await session.play(["sleep 4", "kubectl get pods"])).toContain("Running");
    expect(await session.play(["sleep 4", "kubectl get pods"])).toContain("No resources found");

    for (const policy of ["orphan", "foreground"]) {
      await session.play([
        `kubectl create deployment ${policy} --image=web`,
        "sleep 1",
        `kubectl delete deployment ${policy} --cascade=${policy} --timeout=5s`,
      ]);
    }
    expect(await session.play(["sleep 1", "kubectl get all -o name"])).toMatch(
      /name\npod\/orphan\S+\nservice\/kubernetes\nreplicaset.apps\/orphan\S+\n$/,
    );
  });
});

describe("a large cluster", () => {
  it("runs pods on hollow nodes, which outlast a restart and confirm deletions", async () => {
    const session = start({ nodes: 101 });
    for (const name of ["a", "b"]) {
      const spec = { nodeName: "n101", containers: [{ name, image: "web" }] };
      const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec };
      session.shell.files.set(name, JSON.stringify(pod));
    }
    await session.play(["kubectl apply -f a", "sleep 1", "fault kill hollow-nodes"]);
    const pods = await session.play(["kubectl apply -f b", "sleep 4", "kubectl get pods -o wide"]);
    expect(pods).toMatch(/^a +1\/1 +Running .* 10.128.101.2 +n101/m);
    expect(pods).toMatch(/^b +1\/1 +Running .* 10.128.101.3 +n101/m);
    expect(await session.play(["kubectl logs a"])).toContain("n101 is a hollow node");
    expect(await session.play(["curl 10.128.101.2"])).toContain("Hello from a on n101");
    await session.play(["kubectl delete pod a --timeout=2s"]);
    expect(await session.play(["kubectl get pods -o name"])).toMatch(/name\npod\/b\n$/);
    expect(session.live.stored.list("coordination.k8s.io/leases/kube-node-lease")).toHaveLength(
      101,
    );
  });
});

describe("the shell", () => {
  const session = start({ nodes: 1 });
  const guestbook = session.shell.files.get("guestbook.yaml")!;

  it.each([
    ["replicas: 3", "replicas: three", "spec.replicas of type int32"],
    ["replicas: 3", "replica: 3", 'unknown field "spec.replica"'],
    ["cpu: 250m", "cpu: lots", "quantities must match"],
    ["kind: Deployment", "kind: [", "error parsing bad.yaml"],
    ["kind: Deployment", "kind: Deploy", 'no matches for kind "Deploy"'],
  ])("rejects a manifest with %s changed to %s", async (right, wrong, message) => {
    session.shell.files.set("bad.yaml", guestbook.replace(right, wrong));
    expect(await session.play(["kubectl apply -f bad.yaml"])).toContain(message);
  });

  it.each([
    ["kubectl exec web -- sh", "kubectl exec -it web -- sh"],
    ["kubectl cp web:a b", "containers are simulated"],
    ["kubectl get pods --nope", "unknown flag: --nope"],
    ["kubectl delete nodes", "no name was specified"],
    ["kubectl get 'pods", "syntax error: unexpected end of file"],
    ["ls 3> a", '"3>" is not simulated'],
    ["fault cut nobody", "is not one of: etcd"],
    [
      `kubectl patch node n1 --type=json -p '[{"op":"add","path":"/spec/taints","value":7}]'`,
      "cannot unmarshal number",
    ],
  ])("explains why it can't run %s", async (line, message) => {
    expect(await session.play([line])).toContain(message);
  });

  it.each([
    ["kubectl roll", "rollout"],
    ["kubectl rollout u", "undo"],
    ["k -n default get depl", "deployments"],
    ["kubectl drain ", "n1"],
    ["kubectl apply -f gu", "guestbook.yaml"],
  ])("completes %s", async (line, word) => {
    await session.tick(0);
    expect(session.shell.complete(line)).toEqual([word]);
  });

  it("shares its files with commands that run beside it", async () => {
    session.shell.files.set("guestbook.yaml", "edited\n");
    session.runAside("cat guestbook.yaml");
    expect(await session.play([])).toContain("edited");
  });

  it("watches until it is interrupted", async () => {
    session.run(["kubectl get nodes -w"]);
    await session.tick(100);
    session.runAside("kubectl cordon n1");
    await session.tick(100);
    expect(session.isBusy).toBe(true);
    session.interrupt();
    expect(await session.play([])).toContain("Ready,SchedulingDisabled");
    expect(session.isBusy).toBe(false);
  });
});
