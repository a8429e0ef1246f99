import { beforeAll, describe, expect, it } from "vitest";
import { getControllerOf, type ControllerRevision, type Pod } from "@reconcile/api";
import { timeOf } from "@/labs/world/apiserver/timestamp";
import { nameOf } from "@/cluster/basics/objects/objects";
import type { CronJob } from "@/cluster/kubernetes/apiserver/registry/batch/cron-job";
import type { Job } from "@/cluster/kubernetes/apiserver/registry/batch/job";
import { workload, workloadRig, type WorkloadRig } from "./helpers/workloads";

let rig: WorkloadRig;
beforeAll(async () => void (rig = await workloadRig()));

const tagOf = ({ spec }: Pod) => spec?.containers[0]?.image?.split(":")[1];
const setImage = (image: string) => ({
  template: { spec: { containers: [{ name: "app", image }] } },
});

describe("a StatefulSet", () => {
  const ordinalAndTag = (pod: Pod) => `${nameOf(pod).at(-1)}=${tagOf(pod)}`;

  it("starts its pods in order, each with its own claim", async () => {
    const { api, history, podsOf } = rig;
    await api("storage.k8s.io/storageclasses", null).create("disks", {
      provisioner: "disks.csi.reconcile",
    });
    const claim = {
      storageClassName: "disks",
      accessModes: ["ReadWriteOnce"],
      resources: { requests: { storage: "1Gi" } },
    };
    await api("apps/statefulsets").create("db", {
      spec: {
        ...workload("db", "db:1"),
        replicas: 3,
        serviceName: "peers",
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claim }],
        persistentVolumeClaimRetentionPolicy: { whenScaled: "Delete" },
      },
    });
    expect((await history("db", 25_000, ordinalAndTag)).map(String)).toEqual([
      "0=1?",
      "0=1",
      "0=1,1=1?",
      "0=1,1=1",
      "0=1,1=1,2=1?",
      "0=1,1=1,2=1",
    ]);
    expect((await podsOf("db"))[1]?.spec).toMatchObject({
      hostname: "db-1",
      subdomain: "peers",
      volumes: expect.arrayContaining([
        { name: "data", persistentVolumeClaim: { claimName: "data-db-1" } },
      ]),
    });
  });

  it("updates one pod at a time from the top down to the partition", async () => {
    const { api, history, podsOf, sim } = rig;
    const sets = api("apps/statefulsets");
    await sets.patch("db", {
      spec: { ...setImage("db:2"), updateStrategy: { rollingUpdate: { partition: 1 } } },
    });
    const states = (await history("db", 30_000, ordinalAndTag)).map(String);
    expect(states.at(-1)).toBe("0=1,1=2,2=2");
    expect(states).toContain("0=1,1=1,2=2");
    expect(states.filter((state) => /\?.*\?/.test(state))).toEqual([]);
    await api("pods").delete("db-0");
    await sim.advance(15_000);
    expect((await podsOf("db")).map(ordinalAndTag)).toEqual(["0=1", "1=2", "2=2"]);
    expect((await sets.get("db")).status).toMatchObject({
      readyReplicas: 3,
      currentReplicas: 1,
      updatedReplicas: 2,
    });
  });

  it("deletes the claims of the pods that it scales away, and keeps the others when it is deleted", async () => {
    const { api, podsOf, sim } = rig;
    const claims = async () => (await api("persistentvolumeclaims").list("app=db")).map(nameOf);
    await api("apps/statefulsets").patch("db", { spec: { replicas: 1 } });
    await sim.advance(10_000);
    expect(await claims()).toEqual(["data-db-0"]);
    await api("apps/statefulsets").delete("db");
    await sim.advance(5_000);
    expect([await podsOf("db"), await claims()]).toEqual([[], ["data-db-0"]]);
  });

  it("starts all pods at once if Parallel, and updates only the deleted ones if OnDelete", async () => {
    const { api, history, podsOf, sim } = rig;
    const sets = api("apps/statefulsets");
    const policies = { podManagementPolicy: "Parallel", updateStrategy: { type: "OnDelete" } };
    const create = () =>
      sets.create("cache", { spec: { ...workload("cache", "cache:1"), replicas: 2, ...policies } });
    expect((await history("cache", 3_000, ordinalAndTag, create)).map(String)).toContain(
      "0=1?,1=1?",
    );
    await sets.patch("cache", { spec: setImage("cache:2") });
    await api("pods").delete("cache-0");
    await sim.advance(5_000);
    expect((await podsOf("cache")).map(ordinalAndTag)).toEqual(["0=2", "1=1"]);
  });
});

describe("a DaemonSet", () => {
  const nodeAndTag = (pod: Pod) => `${pod.spec?.nodeName}=${tagOf(pod)}`;
  const running = (state: string[]) => state.filter((pod) => !pod.endsWith("?")).length;

  it("follows the nodes' labels, and ignores a cordon", async () => {
    const { api, podsOf, sim } = rig;
    const label = (node: string, agent: string | null, unschedulable = false) =>
      api("nodes", null).patch(node, { metadata: { labels: { agent } }, spec: { unschedulable } });
    const settled = async () => (
      await sim.advance(4_000),
      (await podsOf("agent")).map(nodeAndTag).sort()
    );
    await label("n1", "yes");
    await api("apps/daemonsets").create("agent", {
      spec: workload("agent", "agent:1", { nodeSelector: { agent: "yes" } }),
    });
    expect(await settled()).toEqual(["n1=1"]);
    await label("n2", "yes", true);
    await label("n1", null);
    expect(await settled()).toEqual(["n2=1"]);
    await label("n1", "yes");
    await label("n2", "yes");
    expect(await settled()).toEqual(["n1=1", "n2=1"]);
  });

  it.each([
    { tag: "2", rollingUpdate: { maxUnavailable: 1, maxSurge: 0 }, fewest: 1, revisions: [1, 2] },
    { tag: "1", rollingUpdate: { maxUnavailable: 0, maxSurge: 1 }, fewest: 2, revisions: [2, 3] },
  ])("rolls out with $rollingUpdate", async ({ tag, rollingUpdate, fewest, revisions }) => {
    const { api, history } = rig;
    const states = history("agent", 10_000, nodeAndTag, () =>
      api("apps/daemonsets").patch("agent", {
        spec: { ...setImage(`agent:${tag}`), updateStrategy: { rollingUpdate } },
      }),
    );
    expect((await states).at(-1)).toEqual([`n1=${tag}`, `n2=${tag}`]);
    expect(Math.min(...(await states).slice(1).map(running))).toBe(fewest);
    const stored = await api<ControllerRevision>("apps/controllerrevisions").list("app=agent");
    expect(stored.map(({ revision }) => revision).sort()).toEqual(revisions);
  });
});

describe("a Job", () => {
  const jobSpec = (app: string, image: string, more = {}) => ({
    template: workload(app, image, { restartPolicy: "Never" }).template,
    ...more,
  });
  const jobs = () => rig.api<Job>("batch/jobs");
  const outcome = async (name: string) =>
    (await jobs().get(name)).status?.conditions
      ?.map(({ type, reason }) => `${type} ${reason}`)
      .at(-1);

  it("completes each index once, also if its pods are deleted and the controller restarts, and then expires", async () => {
    const { api, cluster, podsOf, sim } = rig;
    const more = {
      completions: 5,
      parallelism: 2,
      completionMode: "Indexed",
      ttlSecondsAfterFinished: 20,
    };
    await jobs().create("sum", { spec: jobSpec("sum", "hello-world", more) });
    while (!(await jobs().get("sum")).status?.succeeded) await sim.advance(200);
    cluster.process("controller-manager").crash();
    const done = (await podsOf("sum")).find(({ status }) => status?.phase === "Succeeded");
    await api("pods").delete(nameOf(done!));
    cluster.process("controller-manager").restart();
    await sim.advance(15_000);
    expect((await jobs().get("sum")).status).toMatchObject({
      succeeded: 5,
      completedIndexes: "0-4",
    });
    expect([await outcome("sum"), (await podsOf("sum")).length]).toEqual([
      "Complete CompletionsReached",
      4,
    ]);
    await sim.advance(20_000);
    expect([await jobs().list(), await podsOf("sum")]).toEqual([[], []]);
  });

  it("backs off after each failure, and gives up at its limit or its deadline", async () => {
    const { podsOf, sim } = rig;
    await jobs().create("crash", { spec: jobSpec("crash", "guestbook:2.0", { backoffLimit: 2 }) });
    await jobs().create("slow", {
      spec: jobSpec("slow", "server:1", { activeDeadlineSeconds: 5 }),
    });
    await sim.advance(45_000);
    const starts = (await podsOf("crash"))
      .map(({ metadata }) => timeOf(metadata!.creationTimestamp!))
      .sort((a, b) => a - b);
    expect(starts.slice(1).map((time, i) => Math.floor((time - starts[i]!) / 10_000))).toEqual([
      1, 2,
    ]);
    expect(await outcome("crash")).toBe("Failed BackoffLimitExceeded");
    expect((await jobs().get("crash")).status?.failed).toBe(3);
    expect([await outcome("slow"), await podsOf("slow")]).toEqual(["Failed DeadlineExceeded", []]);
  });

  it("is started by a CronJob as its concurrency policy and history limit say", async () => {
    const { api, sim } = rig;
    const cronJobs = api<CronJob>("batch/cronjobs");
    const create = (app: string, image: string, more: object) =>
      cronJobs.create(app, {
        spec: { schedule: "* * * * *", jobTemplate: { spec: jobSpec(app, image) }, ...more },
      });
    await sim.advance(60_000 - (sim.now % 60_000) + 50_000);
    await create("quick", "hello-world", { successfulJobsHistoryLimit: 1 });
    await create("forbid", "server:1", { concurrencyPolicy: "Forbid" });
    await create("replace", "server:1", { concurrencyPolicy: "Replace" });
    await create("paused", "hello-world", { suspend: true });
    const first = Date.UTC(2026, 0, 1) / 60_000 + Math.ceil(sim.now / 60_000);
    await sim.advance(80_000);
    expect((await jobs().list("app in (quick,forbid,replace,paused)")).map(nameOf)).toEqual([
      `forbid-${first}`,
      `quick-${first + 1}`,
      `replace-${first + 1}`,
    ]);
    expect((await cronJobs.get("quick")).status).toEqual({
      lastScheduleTime: expect.any(String),
      lastSuccessfulTime: expect.any(String),
    });
  });
});

it("has a ReplicationController adopt a matching pod, and replace one whose label changes", async () => {
  const { api, podsOf, sim } = rig;
  const { template } = workload("old", "web:1");
  await api("pods").create("", { ...template, metadata: { ...template.metadata, name: "stray" } });
  await api("replicationcontrollers").create("old", { spec: { template } });
  await sim.advance(1_000);
  expect((await podsOf("old")).map((pod) => [nameOf(pod), getControllerOf(pod)?.name])).toEqual([
    ["stray", "old"],
  ]);
  await api("pods").patch("stray", { metadata: { labels: { app: "debug" } } });
  await sim.advance(1_000);
  expect((await podsOf("old")).map(nameOf)).toEqual([expect.stringMatching(/^old-/)]);
  expect(getControllerOf(await api("pods").get("stray"))).toBeUndefined();
});
