/** Helm and the real control plane's components, with their default flags, against one `npm run cluster`. */
import { execFile, spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import type { Deployment, KubernetesObject, List, Pod } from "@reconcile/api";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { root } from "@/scripts/launcher/root.mjs";
import { program } from "@/scripts/shared/find-program";

const home = mkdtempSync(path.join(tmpdir(), "reconcile-programs-"));
/** In real ms. Only a condition that will never hold takes this long, even on a busy machine. */
const patient = { timeout: 120_000, interval: 250 };

async function stop(child: ChildProcess): Promise<void> {
  if (child.exitCode === null && child.kill()) await once(child, "exit");
}

async function boot() {
  const child = spawn(process.execPath, ["scripts/reconcile.mjs", "cluster", "--port=0"], {
    cwd: root,
  });
  let output = "";
  for (const stream of [child.stdout, child.stderr])
    stream.on("data", (text: Buffer) => (output += text.toString()));
  const printed = (pattern: RegExp) => expect.poll(() => output, patient).toMatch(pattern);
  await printed(/KUBECONFIG=".*"/).catch(async (error: unknown) => {
    await stop(child);
    throw error;
  });
  const [url] = /http:\/\/127\.0\.0\.1:\d+/.exec(output)!;
  return {
    child,
    kubeconfig: /KUBECONFIG="(.*)"/.exec(output)![1]!,
    get: async <T>(resource: string) => (await (await fetch(url + resource)).json()) as T,
    /** Types commands into the cluster's terminal, and waits until the last one has printed its answer. */
    async type(lines: readonly string[], answer: RegExp) {
      output = "";
      child.stdin.write(`${lines.join("\n")}\n`);
      await printed(answer);
    },
  };
}

type Cluster = Awaited<ReturnType<typeof boot>>;
let booted: Promise<Cluster> | undefined;

afterAll(async () => {
  if (booted) await stop((await booted).child);
  rmSync(home, { recursive: true, force: true });
});

/** Neither the developer's own clusters nor their preferences can be reached with this. */
const optionsFor = ({ kubeconfig }: Cluster) =>
  ({ cwd: home, env: { NODE_ENV: "test", HOME: home, KUBECONFIG: kubeconfig } }) as const;

function withProgram(
  name: string,
  from: string,
  title: string,
  test: (cluster: Cluster, file: string) => Promise<void>,
): void {
  const file = program(name);
  const skipped = file ? "" : `: skipped, ${name} is not installed here (conda-forge: ${from})`;
  it.skipIf(!file)(title + skipped, async () => test(await (booted ??= boot()), file!));
}

/** Stops our component and its standby, frees their lease, and starts the real one, which opens no port of its own. */
async function replace(cluster: Cluster, ours: string, file: string): Promise<void> {
  await cluster.type(
    [
      `fault stop ${ours}`,
      `fault stop ${ours}-2`,
      `kubectl delete lease kube-${ours} -n kube-system`,
    ],
    /lease\S* "kube-.*" deleted/,
  );
  const child = spawn(
    file,
    [`--kubeconfig=${cluster.kubeconfig}`, "--secure-port=0"],
    optionsFor(cluster),
  );
  let log = "";
  child.stderr.on("data", (text: Buffer) => (log += text.toString()));
  onTestFinished(async ({ task }) => {
    await stop(child);
    if (task.result?.state === "fail") console.error(log);
    await cluster.type(
      [`fault heal ${ours}`, `kubectl delete lease kube-${ours} -n kube-system`],
      /lease\S* "kube-.*" (deleted|not found)/,
    );
  });
}

const podsOf = async (cluster: Cluster, selector: string) =>
  (await cluster.get<List<Pod>>(`/api/v1/namespaces/default/pods?labelSelector=${selector}`)).items
    .filter(({ metadata }) => !metadata?.deletionTimestamp)
    .map(({ spec, status }) => `${spec?.containers[0]?.image} ${status?.phase}`);

withProgram(
  "helm",
  "kubernetes-helm",
  "Helm installs, tests, upgrades, rolls back and uninstalls a new chart",
  async (cluster, file) => {
    const helm = async (line: string) =>
      (await promisify(execFile)(file, line.split(" "), optionsFor(cluster))).stdout;
    const pods = () => podsOf(cluster, "pod-template-hash,app.kubernetes.io/instance=shop");
    const ingress = () =>
      cluster.get<KubernetesObject>("/apis/networking.k8s.io/v1/namespaces/default/ingresses/shop");
    // The default period of ten seconds would pass in real time, for each new pod.
    const values = "ingress.enabled=true,readinessProbe.periodSeconds=1";
    await helm("create shop");

    await helm(`install shop ./shop --set ${values},image.tag=1.27 --wait`);
    expect(await pods()).toEqual(["nginx:1.27 Running"]);
    expect((await ingress()).metadata?.managedFields).toContainEqual(
      expect.objectContaining({ manager: "helm", operation: "Apply" }),
    );
    // In virtual time: kube-proxy syncs once a second, and a simulated test pod starts faster than that.
    await cluster.type(["sleep 2s", "curl shop"], /Hello from shop/);
    expect(await helm("test shop")).toMatch(/Phase: +Succeeded/);

    await helm(`upgrade shop ./shop --set ${values},image.tag=1.28,replicaCount=2`);
    await expect.poll(pods, patient).toEqual(["nginx:1.28 Running", "nginx:1.28 Running"]);

    await helm("rollback shop 1");
    await expect.poll(pods, patient).toEqual(["nginx:1.27 Running"]);

    await helm("uninstall shop");
    await expect.poll(pods, patient).toEqual([]);
    expect(await ingress()).toMatchObject({ reason: "NotFound" });
  },
);

withProgram(
  "kube-scheduler",
  "kubernetes-server",
  "kube-scheduler binds pods, which then run",
  async (cluster, file) => {
    await replace(cluster, "scheduler", file);
    await cluster.type(
      ["kubectl create deployment placed --image=web:1 --replicas=2"],
      /placed created/,
    );
    await expect
      .poll(() => podsOf(cluster, "app=placed"), patient)
      .toEqual(["web:1 Running", "web:1 Running"]);
    const reporters = async () =>
      (
        await cluster.get<List<KubernetesObject>>(
          "/api/v1/namespaces/default/events?fieldSelector=reason=Scheduled",
        )
      ).items
        .filter(({ metadata }) => metadata?.name?.startsWith("placed-"))
        .map(({ metadata }) => metadata?.managedFields?.[0]?.manager);
    await expect.poll(reporters, patient).toEqual(["kube-scheduler", "kube-scheduler"]);
  },
);

withProgram(
  "kube-controller-manager",
  "kubernetes-server",
  "kube-controller-manager rolls out a Deployment",
  async (cluster, file) => {
    await replace(cluster, "controller-manager", file);
    const status = async () =>
      (await cluster.get<Deployment>("/apis/apps/v1/namespaces/default/deployments/rolled")).status;
    await cluster.type(
      ["kubectl create deployment rolled --image=web:1 --replicas=2"],
      /rolled created/,
    );
    await expect.poll(status, patient).toMatchObject({ availableReplicas: 2 });
    await cluster.type(["kubectl set image deployment/rolled web=web:2"], /image updated/);
    await expect.poll(status, patient).toMatchObject({
      observedGeneration: 2,
      replicas: 2,
      updatedReplicas: 2,
      availableReplicas: 2,
    });
    expect(await podsOf(cluster, "app=rolled")).toEqual(["web:2 Running", "web:2 Running"]);
  },
);
