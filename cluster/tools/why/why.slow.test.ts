import { existsSync, readFileSync } from "node:fs";
import { beforeAll, describe, expect, it } from "vitest";
import { compile } from "@/lib/grader/compile";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle, builtLabs } from "@/scripts/shared/cluster/built";
import { Session, type SessionOptions } from "@/cluster/session/session";
import { lessons } from "./components";
import type { Explanation } from "./explanation";
import { questionIn } from "./question";

const kit = readClusterBundle();
const start = (options: Partial<SessionOptions> = {}) =>
  new Session({ kit, drain, nodes: 2, addons: [], ...options });

function why(session: Session, line: string): Explanation {
  const result = session.why.ask(questionIn(line.split(" "), "default")!);
  if (result.refusal) throw new Error(result.text.en);
  return result.explanation;
}

const writers = ({ steps }: Explanation) =>
  steps.filter(({ kind }) => kind === "write").map(({ component }) => component?.id);
const textOf = ({ steps }: Explanation) =>
  steps
    .flatMap(({ text, details }) => [text, ...details])
    .map(({ en }) => en)
    .join("\n");
const podsOf = (session: Session, app: string) =>
  session.live.stored
    .list("pods/default")
    .flatMap(({ metadata }) => (metadata?.labels?.app === app ? metadata.name! : []));
const lineAt = ({ file, line }: { file: string; line: number }) =>
  readFileSync(file, "utf8").split("\n")[line - 1];

describe("in a running cluster", () => {
  const session = start();
  beforeAll(async () => {
    await session.play([
      "kubectl taint node n2 team=other:NoSchedule",
      "kubectl create deployment web --image=web --replicas=2 & kubectl create deployment api --image=api --replicas=2; wait",
      "sleep 3",
    ]);
  });

  it("follows a pod from its own command to the kubelet, with each writer's line", () => {
    for (const app of ["web", "api"]) {
      const answer = why(session, `pod/${podsOf(session, app)[0]}`);
      expect(writers(answer).slice(0, 5)).toEqual([
        "you",
        "DeploymentController",
        "ReplicaSetController",
        "scheduler",
        "kubelet",
      ]);
      expect(answer.roots.map(({ command }) => command)).toEqual([
        `kubectl create deployment ${app} --image=${app} --replicas=2`,
      ]);
      expect(textOf(answer)).toMatch(
        /assigned pod\/\S+ to node n1\.\nIt rejected n2: .*untolerated taint/,
      );
      const [, set, pod, binding] = answer.steps;
      expect(set!.seen[0]).toMatchObject({
        object: { name: app },
        version: answer.steps[0]!.wrote!.version,
      });
      expect([set, pod, binding].map((step) => lineAt(step!.source!))).toEqual([
        expect.stringContaining("sets.create(set)"),
        expect.stringContaining(".create(pod)"),
        expect.stringContaining(".bind("),
      ]);
      expect(JSON.parse(JSON.stringify(answer))).toEqual(answer);
    }
  });

  it("finds no problem with healthy objects", () => {
    for (const object of [
      "deploy/web",
      "node/n1",
      `pod/${podsOf(session, "web")[0]}`,
      "svc/kubernetes",
    ]) {
      const { steps, isComplete } = why(session, object);
      expect([isComplete, steps.filter(({ kind }) => kind === "finding")], object).toEqual([
        true,
        [],
      ]);
    }
  });

  it("explains a deletion, and ties a replacement to it and not to a later change of the owner", async () => {
    const before = podsOf(session, "web");
    await session.play([
      `kubectl delete pod ${before[0]}`,
      "kubectl annotate rs -l app=web note=unrelated",
      "sleep 2",
    ]);
    expect(writers(why(session, `pod/${before[0]}`)).slice(-2)).toEqual(["you", "kubelet"]);
    const replacement = why(
      session,
      `pod/${podsOf(session, "web").find((one) => !before.includes(one))}`,
    );
    expect(replacement.roots.map(({ command }) => command)).toEqual([
      expect.stringContaining("create deployment web"),
      `kubectl delete pod ${before[0]}`,
    ]);
    expect(textOf(replacement)).toContain("asked for 2 pods, and the controller counted 1");
  });

  it("follows a cascading deletion to its command", async () => {
    const [pod] = podsOf(session, "api");
    await session.play(["kubectl delete deployment api", "sleep 5"]);
    const answer = why(session, `pod/${pod}`);
    expect(writers(answer).slice(-4)).toEqual([
      "you",
      "GarbageCollectorController",
      "GarbageCollectorController",
      "kubelet",
    ]);
    expect(answer.roots).toMatchObject([{ command: "kubectl delete deployment api" }]);
  });

  it("names the autoscaler and its metric, and lists the field's history", async () => {
    await session.play([
      "kubectl create deployment shop --image=shop --replicas=0",
      "kubectl set resources deployment shop --requests=cpu=100m",
      "kubectl scale deployment shop --replicas=1",
      "kubectl annotate deployment shop load.reconcile/cpu=150m",
      "kubectl autoscale deployment shop --max=5 --cpu-percent=50",
      "sleep 50",
    ]);
    expect(textOf(why(session, "deploy/shop .spec.replicas"))).toMatch(
      /autoscaler scaled deployment\/shop from 1 to 3\.\nIt measured cpu at 150% per pod, and the target is 50%/,
    );
    expect(await session.play(["why deploy/shop .spec.replicas"])).toMatch(
      /is 3\.\n +The horizontal pod autoscaler scaled.*\n +An earlier value of .*--replicas=1/,
    );
    expect(await session.play(["why deploy shop --history"])).toMatch(
      /You ran `kubectl scale.*\n +`\.spec\.replicas`: 0 → 1\n/,
    );
  });

  it("says what has not happened, in Chinese too", async () => {
    await session.play([
      "fault stop scheduler",
      "kubectl run late --image=web",
      "kubectl expose pod late --port=80",
      "sleep 2",
      "curl late",
    ]);
    const answer = why(session, "request");
    expect(answer.roots).toMatchObject([{ command: "fault stop scheduler" }]);
    expect(textOf(answer)).toMatch(
      /pod\/late is Pending[^]*service\/late has no ready endpoints[^]*was refused/,
    );
    for (const { text } of answer.steps) expect(text.zh).toMatch(/\p{Script=Han}/u);
  });

  it("explains a failed request by the cluster's state at that time", async () => {
    await session.play(["fault heal", "sleep 5"]);
    expect(textOf(why(session, "pod/late"))).toContain("running and ready");
    expect(why(session, "request late:80").roots).toMatchObject([
      { command: "fault stop scheduler" },
    ]);
  });

  it("refuses a question that it cannot answer", async () => {
    const output = await session.play(["why pod/lat", "why pod/late '.spec..x'", "why pod"]);
    expect(output).toMatch(/no record of pod\/lat\..*pod\/late\n[^]*is not a field[^]*usage:/);
  });
});

it("does not change the run, and neither does asking", async () => {
  const script = [
    "kubectl apply -f guestbook.yaml",
    "kubectl expose deploy guestbook --port=80",
    "sleep 5",
    "curl guestbook",
    "why svc/guestbook",
    "sleep 2",
  ];
  const on = start();
  const off = start({ causes: false });
  expect(await on.play(script)).toContain("In short");
  await off.play(script);
  const outcome = ({ live }: Session) => [live.stored.dump(), live.recorder.trace(1, [])];
  expect(outcome(on)).toEqual(outcome(off));
});

it("keeps a bounded history, and says where it has been dropped", async () => {
  const session = start({ nodes: 1, causes: { versions: 5, characters: 1e6 } });
  const labels = Array.from(
    { length: 12 },
    (_, i) => `kubectl label configmap c n=${i} --overwrite`,
  );
  await session.play([
    "kubectl create configmap c",
    "kubectl annotate configmap c early=yes",
    ...labels,
  ]);
  const field = why(session, "cm/c .metadata.annotations.early");
  expect(field).toMatchObject({ isComplete: false, roots: [], steps: [{ kind: "unknown" }] });
  const history = why(session, "cm/c --history");
  expect(history.steps.map(({ kind }) => kind)).toEqual([
    "write",
    "unknown",
    ...Array<string>(6).fill("write"),
  ]);
});

it("names the student's own line, and a read that was stale", async () => {
  const path = "labs/leader-lease/solution";
  const lab = builtLabs()["leader-lease"]!;
  const files = lab.files
    .filter((file) => !file.readonly)
    .map((file) => [file.path, `// Mine.\n${readFileSync(`${path}/${file.path}`, "utf8")}`]);
  const { modules } = compile(Object.fromEntries(files), lab);
  const own = modules
    .filter((module) => !(module.path in lab.starter))
    .map((module) => ({ ...module, revision: "leader-lease--1" }));
  const session = start({ nodes: 1, addons: ["standby"], replacements: { "leader-lease": own } });
  await session.play(["kubectl create deployment web --image=web --replicas=4", "sleep 3"]);
  const { source } = why(session, "lease/kube-scheduler -n kube-system").steps[0]!;
  expect(source).toMatchObject({ isOwn: true, lab: "leader-lease", revision: "leader-lease--1" });
  expect(lineAt({ ...source!, line: source!.line - 1 })).toContain("create(");

  const set = session.live.stored.list("apps/replicasets/default")[0]!.metadata!.name;
  const { ledger } = session.live.causes!;
  const stale = why(session, `rs/${set} --history`).steps.flatMap(({ seen }) =>
    seen.filter(({ newerVersion }) => newerVersion),
  );
  expect(stale).not.toEqual([]);
  for (const { version, newerVersion } of stale)
    expect(ledger.version(newerVersion)!.tracked).toBe(ledger.version(version)!.tracked);
});

it("still names the line that made a write after its part has been replaced", async () => {
  // The famous mistake is in another file than the write, so that file is linked as a mutant too.
  const mistake = kit.mistakes["leader-lease"]![0]!;
  const lock = kit.table["labs/leader-lease/solution/lease_lock"]!;
  const replacements = {
    "leader-lease": [mistake, { ...lock, id: "lease_lock", imports: mistake.imports }],
  };
  const session = start({ nodes: 1, addons: ["standby"], replacements });
  await session.play(["sleep 1"]);
  const sourceNow = () => why(session, "lease/kube-scheduler -n kube-system").steps[0]!.source;
  const before = sourceNow();
  expect(before).toMatchObject({ lab: "leader-lease", isMutant: true });
  expect(lineAt(before!)).toContain("client.create(");
  session.live.switchParts({});
  expect(sourceNow()).toEqual(before);
});

it("says how long an evicted pod tolerated the taint", async () => {
  const session = start();
  const toleration = {
    key: "repair",
    operator: "Exists",
    effect: "NoExecute",
    tolerationSeconds: 3,
  };
  const overrides = JSON.stringify({ spec: { nodeName: "n1", tolerations: [toleration] } });
  await session.play([
    `kubectl run patient --image=web --overrides='${overrides}'`,
    "kubectl taint node n1 repair:NoExecute",
    "sleep 6",
  ]);
  expect(textOf(why(session, "pod/patient"))).toContain(
    "was on n1, and tolerated its NoExecute taint for 3 s",
  );
});

it("attributes no setup to the asker, and blames nothing where it has found nothing", async () => {
  const session = start({ nodes: 1, addons: ["coredns"] });
  await session.play(["kubectl create deployment web --image=web", "sleep 3"]);
  expect(writers(why(session, "deploy/coredns -n kube-system"))).toEqual(["someone"]);
  const { summary, roots } = why(session, "deploy/web");
  expect([summary.map(({ en }) => en), roots]).toEqual([
    [expect.stringContaining("It cannot tell whether")],
    [],
  ]);
  await session.play(["kubectl delete pods -l app=web", "sleep 3"]);
  expect(why(session, "deploy/web").roots).toMatchObject([
    { command: "kubectl delete pods -l app=web" },
  ]);
});

it("names the holder of a node's CPU, unless the pod is too large for the empty node", async () => {
  const session = start({ nodes: 1 });
  const run = (name: string, cpu: string) => {
    const containers = [{ name, image: "web", resources: { requests: { cpu } } }];
    return `kubectl run ${name} --image=web --overrides='${JSON.stringify({ spec: { containers } })}'`;
  };
  await session.play([
    run("holder", "3"),
    "sleep 1",
    run("late", "2"),
    run("huge", "9"),
    "sleep 2",
  ]);
  expect(textOf(why(session, "pod/late"))).toContain("pod/holder holds 3000m of cpu on n1");
  expect(textOf(why(session, "pod/huge"))).not.toContain("holder");
});

it("names the holder of a host port", async () => {
  const session = start({ nodes: 1 });
  const run = (name: string, hostPort: number) => {
    const containers = [{ name, image: "web", ports: [{ containerPort: 80, hostPort }] }];
    return `kubectl run ${name} --image=web --overrides='${JSON.stringify({ spec: { containers } })}'`;
  };
  await session.play([run("holder", 80), run("other", 81), "sleep 1", run("late", 80), "sleep 2"]);
  const text = textOf(why(session, "pod/late"));
  expect(text).toContain("pod/holder holds the host port 80/TCP on n1");
  expect(text).not.toContain("pod/other");
});

it("explains a CronJob whose runs fail, or are replaced", async () => {
  const session = start({ nodes: 1 });
  const create = (name: string, concurrencyPolicy: string, script: string) => {
    const containers = [{ name, image: "busybox", command: ["sh", "-c", script] }];
    const job = { backoffLimit: 0, template: { spec: { restartPolicy: "Never", containers } } };
    const spec = { schedule: "@every 10s", concurrencyPolicy, jobTemplate: { spec: job } };
    const cronJob = { apiVersion: "batch/v1", kind: "CronJob", metadata: { name }, spec };
    return `echo '${JSON.stringify(cronJob)}' | kubectl create -f -`;
  };
  await session.play([
    create("failing", "Allow", "exit 3"),
    create("slow", "Replace", "sleep 600"),
    "sleep 25",
  ]);
  expect(textOf(why(session, "cronjob/failing"))).toMatch(
    /exited with code 3[^]*exceeded its `backoffLimit` of 0[^]*has not succeeded/,
  );
  expect(textOf(why(session, "cronjob/slow"))).toMatch(/replaced job\/slow-\d+ before/);

  await session.play(["kubectl create job manual --from=cronjob/slow"]);
  expect(textOf(why(session, "cronjob/slow"))).not.toContain("replaced job/");
});

it("explains a 429 by its priority level, and admits that it does not know who held the seats", async () => {
  const session = start({ nodes: 1 });
  const response = Promise.resolve({ status: 429, headers: {}, body: "Too many requests" });
  session.live.causes!.noteCommand(
    { actor: "you", command: "kubectl get nodes" },
    { method: "GET", url: "/api/v1/nodes", headers: {}, body: "" },
    response,
  );
  await session.play(["sleep 1"]);
  const answer = why(session, "request");
  expect(textOf(answer)).toMatch(/no record of the requests[^]*had no free seat/);
  expect(answer.isComplete).toBe(false);
});

it("attributes an add-on to the command that enabled it", async () => {
  const session = start({ nodes: 1 });
  await session.play(["addon enable coredns"]);
  expect(textOf(why(session, "deploy/coredns -n kube-system"))).toContain(
    "You ran `addon enable coredns`",
  );
});

it("links only to sections that the lessons have", () => {
  const course = readFileSync("content/course.yaml", "utf8");
  const modules = [...course.matchAll(/id: ([\w-]+)/g)].map(([, id]) => id);
  for (const [lesson, section] of Object.values(lessons).map((one) => one.split("#"))) {
    const file = modules.map((module) => `content/${module}/${lesson}/en.mdx`).find(existsSync);
    const text = file ? readFileSync(file, "utf8") : "";
    expect(
      text.includes(`{#${section}}`) || text.includes(`<Fold id="${section}"`),
      `${lesson}#${section}`,
    ).toBe(true);
  }
});
