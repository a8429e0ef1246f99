/** Follows the steps of kubernetes.io's pages on Jobs, CronJobs and autoscaling, with manifests of our own. */
import { describe, expect, it } from "vitest";
import { variantOf } from "@/lib/contract/mission-variant";
import { oldBehaviorsOf } from "@/cluster/basics/old-behaviors";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { playable } from "@/scripts/shared/missions/testing";
import { Session, toTranscript, type SessionOptions } from "@/cluster/session/session";

const kit = readClusterBundle();

function start(options: Partial<SessionOptions> = {}) {
  const session = new Session({ kit, drain, nodes: 1, addons: [], ...options });
  const run = async (...lines: string[]) =>
    (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();
  function apply(object: object) {
    session.shell.files.set("object.json", JSON.stringify(object));
    return run("kubectl apply -f object.json");
  }
  /** Types a line, presses Ctrl+C after `ms`, and returns the output of the next `wait` ms. */
  async function interrupt(line: string, ms: number, wait: number) {
    session.run([line]);
    await session.tick(ms);
    session.takeOutput();
    session.interrupt();
    await session.tick(wait);
    return toTranscript(session.takeOutput());
  }
  return { session, run, apply, interrupt, files: session.shell.files };
}

const script = (text: string, name = "main") => ({
  name,
  image: "busybox",
  command: ["sh", "-c", text],
});
const job = (name: string, pod: object, spec: object = {}) => ({
  apiVersion: "batch/v1",
  kind: "Job",
  metadata: { name },
  spec: { ...spec, template: { spec: { restartPolicy: "Never", ...pod } } },
});

const deploy = (image: string) => [
  `kubectl create deployment web --image=${image}`,
  "kubectl set resources deployment web --requests=cpu=200m --limits=cpu=500m",
  "kubectl expose deployment web --port=80",
  "kubectl autoscale deployment web --cpu=50% --max=10",
  "sleep 20",
];

describe("a program that is not simulated", () => {
  const { run, apply } = start({ warnsOfReplacements: true });

  it.each([
    ["run box --image=busybox", /"busybox".*never exits/],
    ["run typo --image=ngnix", /"ngnix".*any name and tag works/],
    ["run tag --image=nginx:none", /"nginx:none".*port 80/],
    ["run shell --image=busybx -- sleep 9", /"busybx".*any name/],
    ["run shell-tag --image=busybox:none -- sleep 9", /"busybox:none".*any name/],
    ["create deployment shop --image=shop:1", /any port, uses no CPU/],
    ["run loop --image=busybox -- sh -c 'while true; do shuf a; done'", /"shuf"/],
    ["create cronjob report --schedule=@hourly --image=python -- python a.py", /"python"/],
  ])("is named in one line by %s", async (command, notice) => {
    const output = await run(`kubectl ${command}`);
    expect(output).toMatch(/^Warning: .*\n.* created$/);
    expect(output).toMatch(notice);
  });

  it("is named once for an image, but for each command that cannot run", async () => {
    const warns = async (args: string) => (await run(`kubectl run ${args}`)).startsWith("Warning");

    expect(await warns("first --image=httpd")).toBe(true);
    expect(await warns("second --image=httpd:latest")).toBe(false);
    expect(await warns("other-tag --image=httpd:1.100")).toBe(true);
    expect(await warns("node-1 --image=httpd -- node a.js")).toBe(true);
    expect(await warns("node-1b --image=httpd -- node a.js")).toBe(true);
  });

  it.each(["dry --image=nginx --dry-run=server", "invalid --image=Nginx"])(
    "is not named by run %s, which starts nothing",
    async (args) => {
      expect(await run(`kubectl run ${args}`)).toMatch(/^pod\S+ created/);
    },
  );

  it("is described once for several containers", async () => {
    const containers = ["redis", "exporter", "proxy"].map((name) => ({ name, image: name }));
    expect(await apply(job("several", { containers }, { suspend: true }))).toMatch(
      /^Warning: [^;]*"redis", "exporter", "proxy"[^;]*$/,
    );
  });

  it("is named when the image of a replaced command changes, also in a controller's pod", async () => {
    await run("kubectl create deploy py --image=python -- python a.py", "sleep 3");
    expect(await run("kubectl set image pods -l app=py python=other")).toContain('"other"');
    expect(await run("kubectl set image deploy/py python=pyhton")).toContain('"pyhton"');
  });

  it("shares its line with the fields that have no effect", async () => {
    const lifecycle = { postStart: { exec: { command: ["true"] } } };
    const containers = [{ name: "web", image: "nginx", lifecycle }];
    const pod = { containers, securityContext: { runAsUser: 1000, fsGroup: 1 } };
    expect(await apply(job("fields", pod, { suspend: true }))).toMatch(
      /^Warning: .*"nginx".*fsGroup, runAsUser.*postStart.*\n.* created$/,
    );
  });

  const sleeper = script("sleep 9");
  const probe = (...command: string[]) => ({ readinessProbe: { exec: { command } } });
  const volume = (source: object) => ({
    containers: [sleeper],
    volumes: [{ name: "v", ...source }],
  });

  it.each([
    ["unknown-probe", "exec probe", { containers: [{ ...sleeper, ...probe("pg_isready") }] }],
    [
      "stand-in-probe",
      "exec probe",
      { containers: [{ name: "a", image: "guestbook:1.0", ...probe("cat", "/a") }] },
    ],
    ["medium", "emptyDir.medium", volume({ emptyDir: { medium: "Memory" } })],
    ["host-path", "hostPath.type", volume({ hostPath: { path: "/a", type: "File" } })],
    ["mode", "defaultMode", volume({ secret: { secretName: "a", defaultMode: 0o400 } })],
    [
      "escalation",
      "allowPrivilegeEscalation",
      { containers: [{ ...sleeper, securityContext: { allowPrivilegeEscalation: false } }] },
    ],
  ])("names the field of the Job %s: %s", async (name, field, pod) => {
    const output = await apply(job(name, pod, { suspend: true }));
    expect(output).toMatch(new RegExp(`^Warning: not simulated: .*${field}\n.* created$`));
  });

  it("is not suspected in a probe that the shell runs, or in a default file mode", async () => {
    const containers = [{ ...sleeper, ...probe("cat", "/tmp/ready") }];
    const pod = { ...volume({ secret: { secretName: "a" } }), containers };
    expect(await apply(job("simulated", pod, { suspend: true }))).not.toContain("Warning");
  });

  it("is named again only when it changes", async () => {
    expect(await run("kubectl create deploy app --image=guestbook:1.0")).not.toContain("Warning");
    expect(await run("kubectl set image deploy/app guestbook=app:2")).toContain('"app:2"');
    expect(await run("kubectl set env deploy/app A=1")).not.toContain("Warning");
  });

  it.each([
    ["pi", "--image=perl -- perl -e 'print 3'", '"perl" is not a simulated command'],
    ["own", "--image=report:1", "the program of the image report:1 is not simulated"],
  ])("is named by create, describe and why in the Job %s", async (name, flags, reason) => {
    const notice = new RegExp(`will never exit.*${reason}`);
    expect(await run(`kubectl create job ${name} ${flags}`, "sleep 3")).toMatch(/never exits/);
    expect(await run(`kubectl describe job ${name}`)).toMatch(notice);
    expect(await run(`why job/${name}`)).toMatch(/In short:[^]*is not simulated. A stand-in/);
  });

  it("is named in an init container, and beside a container that has finished", async () => {
    const python = { name: "load", image: "python", command: ["python", "load.py"] };
    const pods = {
      before: { initContainers: [python], containers: [script("true")] },
      beside: { containers: [script("true"), python] },
    };
    for (const [name, pod] of Object.entries(pods)) {
      expect(await apply(job(name, pod))).toMatch(/container load.*never exits/);
      expect(await run("sleep 5", `why job/${name}`)).toMatch(/container load .* is not simulated/);
    }
  });

  it("is not suspected in a Job that ends", async () => {
    await run("kubectl create configmap scripts --from-literal=work.sh='echo done'");
    const pods = {
      relative: { containers: [{ ...script(""), command: ["bin/sh", "-c", "echo 1"] }] },
      variable: {
        containers: [{ ...script("echo $(item)"), env: [{ name: "item", value: "a" }] }],
      },
      sidecar: {
        initContainers: [{ name: "proxy", image: "logship-sidecar:2.1", restartPolicy: "Always" }],
        containers: [script("true")],
      },
      mounted: {
        volumes: [{ name: "scripts", configMap: { name: "scripts" } }],
        containers: [
          {
            ...script(""),
            command: ["sh", "/scripts/work.sh"],
            volumeMounts: [{ name: "scripts", mountPath: "/scripts" }],
          },
        ],
      },
    };
    for (const [name, pod] of Object.entries(pods)) {
      expect(await apply(job(name, pod))).toBe(`job.batch/${name} created`);
      expect(await run(`kubectl wait --for=condition=complete job/${name}`)).toContain("met");
    }
  });
});

it("takes a mission's own Jobs for long ones, and records an event for a learner's", async () => {
  const { mission } = await playable("training-never-starts");
  const stages = [{ setup: ["kubectl apply -f gpus.yaml"] }];
  const { run, session } = start({ mission: { ...variantOf(mission, 1), stages } });
  const notice = /will never exit|not ?simulated/i;
  const created = await run("kubectl create -f first.yaml", "sleep 8");
  expect(created).toMatch(/^job\S+ created$/);
  const description = await run("kubectl describe jobs", "kubectl describe pods");
  expect(description).toContain("3 Active (3 Ready)");
  expect(description).not.toMatch(notice);
  session.disclosure = "open";
  const answer = await run(`why job/${created.split(/[/ ]/)[1]}`);
  expect(answer).toContain("has not completed");
  expect(answer).not.toMatch(notice);
  const image = "registry.example/trainer:4.2";
  for (const [name, flags] of Object.entries({ a: "report:1", b: `${image} -- perl b.pl` })) {
    expect(await run(`kubectl create job ${name} --image=${flags}`, "sleep 5")).not.toMatch(notice);
    expect(await run(`kubectl describe job ${name}`)).toMatch(notice);
  }
});

it("runs a pod whose ephemeral storage fits on a node", async () => {
  const { run, apply } = start();
  for (const [name, size] of Object.entries({ small: "50Mi", huge: "100Ti" })) {
    const resources = { limits: { "ephemeral-storage": size } };
    await apply(job(name, { containers: [{ ...script("sleep 1d"), resources }] }));
  }
  expect(await run("sleep 5", "kubectl get pods")).toMatch(/huge.*Pending.*\nsmall.*Running/);
});

describe("the tasks on Jobs", () => {
  const { run, apply, files } = start();

  it("creates the Jobs of a directory", async () => {
    files.set("template", JSON.stringify(job("item-ITEM", { containers: [script("echo ITEM")] })));
    await run("mkdir jobs; for i in a b; do sed s/ITEM/$i/g template > jobs/$i.json; done");
    await run("echo text > jobs/notes.txt");
    expect(await run("kubectl create -f ./jobs")).toBe(
      "job.batch/item-a created\njob.batch/item-b created",
    );
  });

  it("describes an indexed Job, and deletes it after its TTL", async () => {
    const spec = { completions: 2, completionMode: "Indexed", ttlSecondsAfterFinished: 10 };
    await apply(job("indexed", { containers: [script("echo first\necho second\n")] }, spec));
    await run("kubectl wait --for=condition=complete job/indexed");
    const description = await run("kubectl describe job indexed");
    expect(description).toMatch(/^Completed Indexes: +0,1$/m);
    expect(description).toMatch(/^TTL Seconds After Finished: +10$/m);
    expect(description).toMatch(/^( +)echo first\n\1echo second$/m);
    expect(await run("sleep 11", "kubectl get job indexed")).toContain("NotFound");
  });

  it("says that a pod failure policy did not save a Job from an eviction", async () => {
    const rules = [{ action: "Ignore", onPodConditions: [{ type: "DisruptionTarget" }] }];
    const spec = { backoffLimit: 0, podFailurePolicy: { rules } };
    await apply(job("drained", { containers: [script("sleep 90")] }, spec));
    await run("sleep 3", "kubectl drain n1 --grace-period=0", "sleep 3");
    expect(await run("kubectl describe job drained")).toMatch(/^Not Simulated: +podFailurePolicy/m);
    const answer = await run("why job/drained");
    expect(answer).toMatch(/In short:[^]*`podFailurePolicy` is not simulated/);
    expect(answer).toContain("kubectl drain n1");
  });
});

describe("the walkthrough of autoscaling", () => {
  it("scales up under a load generator, and down without it", async () => {
    const { run, interrupt } = start({ addons: undefined });
    const replicas = async () =>
      Number(await run("kubectl get deploy web -o jsonpath={.spec.replicas}"));
    await run(...deploy("registry.k8s.io/hpa-example"));
    expect(await run("kubectl get hpa")).toContain("cpu: 0%/50%");
    const loop = "while sleep 0.01; do wget -q -O- http://web; done";
    const generator = `kubectl run -i --tty load --rm --image=busybox:1.28 --restart=Never -- /bin/sh -c "${loop}"`;
    expect(await interrupt(generator, 60_000, 5_000)).toContain('pod "load" deleted');
    expect(await run("kubectl get pod load")).toContain("NotFound");
    expect(await replicas()).toBeGreaterThan(3);
    await run("sleep 60");
    expect(await run("why hpa/web")).toMatch(/cpu at 0%.*does not scale down yet.*300 seconds/);
    await run("sleep 300");
    expect(await replicas()).toBe(1);
    expect(await run("kubectl describe hpa")).toMatch(/New size: 1; reason: All metrics below/);
  });

  it("records each rescale before its effects", async () => {
    const { run } = start();
    await run(
      ...deploy("nginx"),
      "kubectl annotate deploy web load.reconcile/cpu=200m",
      "sleep 20",
    );
    expect(await run("kubectl events")).toMatch(
      /SuccessfulRescale +HorizontalPodAutoscaler\/web +New size: 2; reason: cpu resource utilization \(percentage of request\) above target\n.*from 1 to 2/,
    );
    await run(`kubectl patch hpa web -p '{"spec":{"minReplicas":3}}'`, "sleep 1");
    expect(await run("kubectl describe hpa")).toMatch(
      /horizontal-pod-autoscaler +New size: 3; reason: Current number of replicas below Spec.MinReplicas/,
    );
  });

  it("says when asked why a stand-in uses no CPU", async () => {
    const { run } = start();
    await run(...deploy("nginx"));
    expect(await run("why hpa/web")).toMatch(/stand-in server uses no CPU.*load\.reconcile\/cpu/);
  });

  it("shows the value of a custom metric that it scales by", async () => {
    const { run } = start();
    const metric = { name: "packets" };
    const metrics = [
      { type: "Pods", pods: { metric, target: { type: "AverageValue", averageValue: "50" } } },
      { type: "External", external: { metric, target: { type: "Value", value: "100" } } },
    ];
    await run(
      ...deploy("nginx"),
      "kubectl annotate deployment web load.reconcile/packets=100",
      `kubectl patch hpa web -p '${JSON.stringify({ spec: { metrics } })}'`,
      "sleep 35",
    );
    expect(await run("kubectl get hpa")).toMatch(/ 50\/50, 100\/100 +1 +10 +2 /);
  });
});

describe("a run of release 1.3, whose commands may have captured any output", () => {
  const { run, apply } = start({ oldBehaviors: oldBehaviorsOf(2), warnsOfReplacements: true });

  it("leaves idle pods unmeasured and unexplained, and records no rescale", async () => {
    await run(...deploy("nginx"), `kubectl patch hpa web -p '{"spec":{"minReplicas":2}}'`);
    expect(await run("sleep 20", "kubectl get hpa")).toMatch(/cpu: <unknown>\/50% +2 +10 +2 /);
    expect(await run("kubectl events")).not.toContain("SuccessfulRescale");
  });

  it("gets no warning of a stand-in", async () => {
    expect(await run("kubectl create job own --image=report:1")).toBe("job.batch/own created");
  });

  it("describes a Job as that release did", async () => {
    const spec = {
      completions: 1,
      completionMode: "Indexed",
      ttlSecondsAfterFinished: 60,
      backoffLimitPerIndex: 1,
    };
    await apply(job("indexed", { containers: [script("echo first\necho second")] }, spec));
    await run("kubectl wait --for=condition=complete job/indexed");
    const description = await run("kubectl describe job indexed");
    expect(description).not.toMatch(/Completed Indexes|TTL Seconds|Not Simulated/);
    expect(description).toMatch(/^ {6}echo second$/m);
  });
});
