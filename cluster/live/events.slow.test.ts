/** Tests that no event is lost, and that every list has a cause before its effect. */
import { expect, it } from "vitest";
import { parseQuantity, type Event } from "@reconcile/api";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { Session } from "@/cluster/session/session";

const kit = readClusterBundle();
const podStart = ["Scheduled", "Pulling", "Pulled", "Started"];

function startCluster(seed: number, nodes = 1) {
  const session = new Session({ kit, drain, seed, nodes, addons: [], causes: false });
  const run = (...lines: string[]) => session.play(lines);
  /** Returns the reasons in a command's table of events. */
  const reasons = async (command: string) =>
    (await run(command)).match(/(?<=\b(Normal|Warning) +)[A-Z]\w+/g) ?? [];
  async function createPod(name: string, spec: object) {
    const pod = { apiVersion: "v1", kind: "Pod", metadata: { name }, spec };
    session.shell.files.set("pod.json", JSON.stringify(pod));
    await run("kubectl create -f pod.json");
  }
  const read = async (what: string) =>
    JSON.parse((await run(`kubectl get ${what} -o json`)).replace(/^\$.*/, ""));
  return { run, reasons, createPod, read };
}

it.each([1, 2])("lists each pod's start in order, with seed %i", async (seed) => {
  const { run, reasons } = startCluster(seed, 3);
  const names = Array.from({ length: 10 }, (_, i) => `web${i}`);
  await run(...names.map((name) => `kubectl run ${name} --image=nginx`), "sleep 5");
  for (const name of names) {
    expect(await reasons(`kubectl describe pod ${name}`)).toEqual(podStart);
    const selector = `--field-selector involvedObject.name=${name}`;
    expect(await reasons(`kubectl get events ${selector}`)).toEqual(podStart);
  }
});

it.each([
  [
    "deployment web --image=nginx",
    "kubectl scale deployment web --replicas=0",
    [
      "ScalingReplicaSet",
      "SuccessfulCreate",
      ...podStart,
      "ScalingReplicaSet",
      "SuccessfulDelete",
      "Killing",
    ],
  ],
  [
    "cronjob tick --image=busybox --schedule='* * * * *' -- true",
    "sleep 60",
    ["SuccessfulCreate", "SuccessfulCreate", ...podStart, "Completed", "SawCompletedJob"],
  ],
])("lists owners' events before their effects, for a %s", async (workload, next, story) => {
  const { run, reasons } = startCluster(3);
  await run(`kubectl create ${workload}`, "sleep 5", next, "sleep 5");
  expect(await reasons("kubectl events")).toEqual(story);
  expect(await reasons("kubectl get events --sort-by=.lastTimestamp")).toEqual(story);
  expect(await reasons("kubectl get events --sort-by=.firstTimestamp")).toEqual(story);
});

it("lists a StatefulSet's claim before its volume and its pod", async () => {
  const { run, reasons } = startCluster(8);
  const labels = { app: "db" };
  const claim = { accessModes: ["ReadWriteOnce"], resources: { requests: { storage: "1Gi" } } };
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: "db", image: "nginx" }] } },
    volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
  };
  const set = { apiVersion: "apps/v1", kind: "StatefulSet", metadata: { name: "db" }, spec };
  await run(`echo '${JSON.stringify(set)}' | kubectl create -f -`, "sleep 20");
  expect(await run("kubectl events")).toMatch(/create Claim.*ExternalProvisioning.*Scheduled/s);
  expect((await reasons("kubectl events")).slice(-4)).toEqual(podStart);
});

it("lists a preemption before the victim is killed", async () => {
  const { run, reasons, createPod, read } = startCluster(4);
  await run("sleep 3");
  const requests = { cpu: (await read("node n1")).status.allocatable.cpu };
  const containers = [{ name: "app", image: "nginx", resources: { requests } }];
  await createPod("low", { containers });
  await run("kubectl create priorityclass high --value=10", "sleep 3");
  await createPod("high", { containers, priorityClassName: "high" });
  await run("sleep 10");
  expect(await reasons("kubectl events --for pod/low")).toEqual([
    ...podStart,
    "Preempted",
    "Killing",
  ]);
});

it("lists a node's memory pressure before the eviction", async () => {
  const { run, reasons, createPod, read } = startCluster(5);
  await run("sleep 3");
  const node = await read("node n1");
  const mebibytes = parseQuantity(node.status.capacity.memory).value() / 2 ** 20;
  const command = ["stress", "--vm", "1", "--vm-bytes", `${mebibytes - 50}M`];
  await createPod("hog", { containers: [{ name: "app", image: "polinux/stress", command }] });
  await run("sleep 40");
  const story = (await reasons("kubectl events")).slice(podStart.length);
  expect(story.slice(0, 4)).toEqual([
    "NodeHasInsufficientMemory",
    "EvictionThresholdMet",
    "Evicted",
    "Killing",
  ]);
});

it("records an init container's start, and counts every restart", async () => {
  const { run, reasons, createPod, read } = startCluster(6);
  const container = (name: string, command: string) => ({
    name,
    image: "busybox:1.37",
    command: [command],
  });
  await createPod("crash", {
    initContainers: [container("init", "true")],
    containers: [container("app", "false")],
  });
  await run("sleep 55");
  expect(await reasons("kubectl describe pod crash")).toEqual([
    ...podStart,
    "Pulled",
    "Started",
    "BackOff",
  ]);
  const pod = await read("pod crash");
  const events: Event[] = (await read("events")).items;
  const started = events.find(({ message }) => message === "Started container app");
  expect(started?.count).toBe(pod.status.containerStatuses[0].restartCount + 1);
});

it("keeps the events of a node that is cut off, and of components that have restarted", async () => {
  const { run, reasons } = startCluster(7);
  await run("kubectl run job --image=busybox:1.37 -- sleep 20", "sleep 15");
  await run("fault cut n1", "sleep 12", "fault heal", "sleep 12");
  expect(await run("kubectl describe pod job")).toMatch(/Started .*\(x2 over/);
  await run("fault kill scheduler", "kubectl run web --image=nginx", "sleep 20");
  expect(await reasons("kubectl events --for pod/web")).toEqual(podStart);
});
