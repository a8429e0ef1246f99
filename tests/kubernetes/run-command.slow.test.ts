/** `reconcile run` against a real kube-apiserver. Each part runs as a ServiceAccount with exactly the rights that it prints. */
import { cpSync, existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import type { KubernetesObject, Lease, Pod } from "@reconcile/api";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, it } from "vitest";
import { writeFileAtomic } from "@/lib/files";
import { buildCluster } from "@/scripts/shared/built-labs";
import { root } from "@/scripts/launcher/root.mjs";
import { program } from "@/scripts/shared/find-program";
import {
  apiServerMissing,
  startApiServer,
  type ApiServer,
} from "@/scripts/shared/control-plane/api-server";
import { opensslMissing, privateCa, type Certificates } from "../helpers/certificates";
import { freePort } from "@/scripts/shared/free-port";
import { bundleRunCommand, edit, Watched, writeLab } from "./run-harness";

const missing = apiServerMissing ?? opensslMissing;

describe.skipIf(missing)(`reconcile run${missing ? `: skipped, ${missing}` : ""}`, () => {
  let server: ApiServer;
  let certificates: Certificates;
  let home: string;
  let bundle: string;
  let admin: string;
  /** Each test has its own current folder and namespace. */
  let folder: string;
  let namespace: string;
  let serial = 0;

  beforeAll(async () => {
    home = mkdtempSync(path.join(tmpdir(), "reconcile run "));
    certificates = privateCa(home);
    [bundle] = await Promise.all([bundleRunCommand(home), buildCluster()]);
    server = await startApiServer({ clientCaFile: certificates.caFile });
    admin = server.kubeconfigFor({ token: server.token });
  });
  beforeEach(() => {
    folder = mkdtempSync(path.join(home, "student-"));
    namespace = `reconcile-run-${++serial}`;
  });
  afterEach(() => Watched.killAll());
  afterAll(async () => {
    await server?.stop();
    rmSync(home, { recursive: true });
  });

  const run = (...args: string[]) =>
    new Watched(process.execPath, [bundle, "--namespace", namespace, ...args], folder);

  async function finish(code: number, ...args: string[]): Promise<string> {
    const command = run(...args);
    expect(await command.exitCode, command.output).toBe(code);
    return command.output;
  }

  function kubectl(line: string, input?: string | object): string {
    const text = typeof input === "object" ? JSON.stringify(input) : input;
    const { status, stdout, stderr } = server.kubectl(["-n", namespace, ...line.split(" ")], text);
    if (status !== 0) throw new Error(`kubectl ${line}: ${stderr}`);
    return stdout;
  }

  const get = <T extends KubernetesObject>(object: string): T | undefined =>
    JSON.parse(kubectl(`get ${object} --ignore-not-found -o json`) || "null") ?? undefined;

  const passMarker = (lab: string) => path.join(folder, lab, ".reconcile", "passed");

  /** Applies the printed manifest, and returns a kubeconfig for its ServiceAccount. */
  async function limitedUser(part: string): Promise<string> {
    kubectl("apply -f -", await finish(0, part, "--print-rbac"));
    return server.kubeconfigFor({ token: server.tokenOf(namespace, part) });
  }

  it("follows ConfigMaps with the student's informer, through a restart of the API server", async () => {
    await writeLab(folder, "informer", "alternative");
    await writeLab(folder, "rest-client", "starter");
    const kubeconfig = await limitedUser("informer");
    const informer = run("informer", "--kubeconfig", kubeconfig);
    kubectl("create configmap before");
    await informer.prints(/onAdd \S+\/before/);
    expect(informer.output).toContain("The code is not sandboxed");
    expect(informer.output).toContain(`list,watch configmaps (-n ${namespace})`);
    expect(informer.output).toContain(
      `${path.basename(kubeconfig)}" --context "real" -n ${namespace} create`,
    );
    expect(informer.output).toContain("Your code: informer");
    expect(informer.output).toMatch(/Your rest-client lab .* does not pass its tests yet/);
    expect(informer.output).toContain("Reference code: rest-client");
    expect(["informer", "rest-client"].map(passMarker).map(existsSync)).toEqual([true, false]);
    await informer.prints(/> GET \/api\/v1\/namespaces\/\S+\/configmaps\S+watch=true 200/);

    await server.restart(() => informer.prints(`Cannot reach ${server.url}`));
    expect(informer.output).toContain("watch=true broke off");
    kubectl("delete configmap before");
    kubectl("create configmap after");
    await informer.prints(/onDelete .*\/before/);
    await informer.prints('cache=["after"]');
    kubectl("label configmap after changed=yes");
    await informer.prints(/onUpdate \S+\/after/);
  });

  describe("the scheduler", () => {
    const nodeOf = (name: string) => get<Pod>(`pod/${name}`)?.spec?.nodeName;

    function createPod(name: string, spec: object = {}, hostPort?: number, where = namespace) {
      const ports = hostPort ? [{ containerPort: 80, hostPort }] : [];
      kubectl(`create -n ${where} -f -`, {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name },
        spec: {
          schedulerName: namespace,
          containers: [{ name: "app", image: "pause", ports }],
          // There is no kubelet to confirm that a pod has stopped.
          terminationGracePeriodSeconds: 0,
          ...spec,
        },
      });
    }
    const urgent = { priorityClassName: "urgent", nodeSelector: { size: "small" } };

    beforeAll(() => {
      for (const [name, cpu] of Object.entries({ small: "1", large: "16" })) {
        server.kubectl(
          ["create", "-f", "-"],
          JSON.stringify({
            apiVersion: "v1",
            kind: "Node",
            metadata: { name, labels: { size: name } },
            status: { capacity: { cpu, memory: `${cpu}Gi`, pods: "100" } },
          }),
        );
      }
      server.kubectl(["taint", "nodes", "--all", "node.kubernetes.io/not-ready-"]);
      server.kubectl(["create", "priorityclass", "urgent", "--value=1000"]);
      server.kubectl(["create", "serviceaccount", "default"]);
    });

    it("binds and preempts only its own pods, and restarts when a plugin is saved", async () => {
      for (const lab of ["scheduler", "scheduling-queue", "scheduling-framework", "preemption"])
        await writeLab(folder, lab, "solution");
      const kubeconfig = await limitedUser("scheduler");
      const scheduler = run("scheduler", "--kubeconfig", kubeconfig, "--skip-tests");
      kubectl("create serviceaccount default");
      createPod("elsewhere", {}, undefined, "default");
      createPod("unnamed", { schedulerName: "default-scheduler" });
      createPod("bystander", { schedulerName: "default-scheduler", nodeName: "small" }, 8001);
      createPod("victim", { nodeSelector: { size: "small" } }, 8002);
      createPod("first");
      await scheduler.prints("Scheduled first");
      await scheduler.prints("Scheduled victim");
      expect(nodeOf("first")).toBe("large");
      await expect.poll(() => kubectl("events --for pod/first")).toContain("Successfully assigned");

      createPod("blocked", urgent, 8001);
      createPod("preemptor", urgent, 8002);
      await scheduler.prints("Scheduled preemptor");
      await scheduler.prints(/blocked: .*preemption: 0\/2 nodes/);
      expect(["preemptor", "bystander", "blocked"].map(nodeOf)).toEqual([
        "small",
        "small",
        undefined,
      ]);
      expect(get("pod/victim")).toBeUndefined();

      edit(
        path.join(folder, "scheduler/scorers.ts"),
        "request > capacity ? 0 : Math.trunc(((capacity - request) * maxNodeScore) / capacity)",
        "Math.trunc((Math.min(request, capacity) * maxNodeScore) / capacity)",
      );
      await scheduler.prints("scheduler changed. Restarting.");
      createPod("second");
      await scheduler.prints("Scheduled second");
      expect(nodeOf("second")).toBe("small");
      expect(scheduler.output).not.toMatch(/ 4(00|03|22) |elsewhere|unnamed/);
    });

    it("stops a faulty preemption from touching other pods, even as an administrator", async () => {
      await writeLab(folder, "preemption", "solution");
      edit(
        path.join(folder, "preemption/select_victims.ts"),
        "podPriority(info.pod) < podPriority(pod)",
        'info.pod.metadata?.name === "precious"',
      );
      const scheduler = run("scheduler", "--kubeconfig", admin, "--skip-tests");
      await scheduler.prints("Saving a file restarts");
      kubectl("create serviceaccount default");
      const foreign = { schedulerName: "default-scheduler", nodeName: "small" };
      createPod("precious", foreign, 9001);
      createPod("precious", foreign, 9002, "default");
      const versions = () => kubectl("get pods -A --field-selector=metadata.name=precious -o json");
      const before = versions();
      createPod("one", urgent, 9001);
      await scheduler.prints(`did not send the request, because its schedulerName is not`);
      kubectl("delete pod one");
      createPod("two", urgent, 9002);
      await scheduler.prints(`did not send the request, because it is outside the namespace`);
      expect(versions()).toBe(before);
    });
  });

  it("elects one leader among two copies and Go's client", async () => {
    await writeLab(folder, "leader-lease", "alternative");
    writeFileAtomic(passMarker("leader-lease"), "");
    const kubeconfig = await limitedUser("leader-election");
    const candidate = () => run("leader-election", "--kubeconfig", kubeconfig);
    const holder = () => get<Lease>("lease/leader-election")?.spec?.holderIdentity;
    const first = candidate();
    await first.prints("onStartedLeading");
    const second = candidate();
    await second.prints(`onNewLeader leader="${holder()}"`);
    expect(second.output).toContain("Your code: leader-lease");
    expect(second.output).not.toMatch(/onStartedLeading|Testing your code/);
    expect(await first.kill("SIGINT")).toBe(0);
    await second.prints("onStartedLeading");

    const ours = holder();
    const flags = [
      ...[`--kubeconfig=${admin}`, "--secure-port=0", "-v=4"],
      `--leader-elect-resource-namespace=${namespace}`,
      "--leader-elect-resource-name=leader-election",
      "--leader-elect-lease-duration=10s",
      "--leader-elect-renew-deadline=9s",
      "--leader-elect-retry-period=250ms",
      "--controllers=ttl",
    ];
    const go = new Watched(program("kube-controller-manager") ?? "", flags, folder);
    await go.prints(new RegExp(`held by.*${ours}`));
    await second.kill("SIGINT");
    await go.prints(/successfully acquired lease/i);

    const third = candidate();
    await third.prints(`onNewLeader leader="${holder()}"`);
    expect(third.output).not.toContain("onStartedLeading");
    // It does not release the lease, so ours must wait until it expires.
    await go.kill("SIGKILL");
    await third.prints("onStartedLeading");
    expect(get<Lease>("lease/leader-election")?.spec?.leaseTransitions).toBe(3);
  });

  it("runs the controller template, restarts it on save, and cleans up after it", async () => {
    cpSync(path.join(root, "examples/controller"), folder, { recursive: true });
    const kubeconfig = await limitedUser("controller");
    const controller = run("controller", "--kubeconfig", kubeconfig);
    await controller.prints(/pages\S+watch=true 200/);
    const page = (name: string) => ({
      apiVersion: "example.com/v1",
      kind: "Page",
      metadata: { name },
      spec: { title: "Hello" },
    });
    for (const name of ["kept", "deleted"]) kubectl("create -f -", page(name));
    kubectl("wait page/kept page/deleted --for=jsonpath={.status.ready}=true --timeout=150s");
    expect(get("configmap/kept-page")?.metadata?.ownerReferences).toMatchObject([
      { kind: "Page", uid: get("page/kept")?.metadata?.uid, controller: true },
    ]);
    expect(get("page/kept")?.metadata?.finalizers).toHaveLength(1);
    kubectl("delete page deleted --timeout=150s");
    expect(kubectl("get configmap table-of-contents -o jsonpath={.data}")).toBe('{"kept":"Hello"}');
    expect(controller.output).not.toContain(" 403 ");

    const main = path.join(folder, "main.ts");
    edit(main, "  const pageInformer", "  throw new Error('oops'; const pageInformer");
    await controller.prints(/Cannot load your code: .*main\.ts.*\nThe previous version keeps/);
    edit(main, "'oops';", "'oops');");
    await controller.prints(/The code crashed: Error: oops\n +at .*main\.ts:\d+/);
    edit(main, "throw new Error('oops');", "log.info('repaired');");
    await controller.prints("* repaired");
    edit(main, "export { crd }", 'import "./helper";\nexport { crd }');
    await controller.prints("Cannot find module './helper'");
    writeFileAtomic(path.join(folder, "helper.ts"), "");
    await controller.prints("helper.ts changed. Restarting.");
    await controller.kill("SIGINT");

    expect(
      await finish(2, "controller", "--kubeconfig", admin, "--namespace=reconcile-run"),
    ).toContain("The CRD pages.example.com exists, but was not created for this namespace");
    expect(await finish(0, "clean-up", "--kubeconfig", kubeconfig)).toContain(
      "kubectl delete clusterrolebindings,clusterroles,rolebindings,roles,serviceaccounts -l",
    );
    await expect.poll(() => get("crd/pages.example.com")).toBeUndefined();
    await finish(0, "clean-up", "--kubeconfig", admin);
    const roles = kubectl("get clusterroles,clusterrolebindings -o name");
    expect(roles).not.toContain(`${namespace}:controller`);
    expect(roles).toContain("/cluster-admin");
  });

  const isTerminating = () => kubectl(`get namespace ${namespace}`).includes("Terminating");

  it("deletes the namespace that it created, even after the manifest was applied", async () => {
    const informer = run("informer", "--kubeconfig", admin);
    await informer.prints("Saving a file restarts");
    await informer.kill("SIGINT");
    const output = await finish(0, "clean-up", "--kubeconfig", await limitedUser("informer"));
    expect(output).toContain("clusterroles,namespaces -l");
    expect(isTerminating()).toBe(false);
    await finish(0, "clean-up", "--kubeconfig", admin);
    expect(isTerminating()).toBe(true);
  });

  it("keeps an existing namespace that the manifest was applied to, but not the account", async () => {
    kubectl(`create namespace ${namespace}`);
    kubectl("create serviceaccount other");
    const limited = await finish(0, "clean-up", "--kubeconfig", await limitedUser("informer"));
    expect(limited).toMatch(/rolebindings,roles,serviceaccounts -l \S+ -n reconcile-run-/);
    expect(limited).toContain(`kubectl label namespace ${namespace} reconcile-run/allowed-`);
    expect(await finish(0, "clean-up", "--kubeconfig", admin)).toContain("was kept");
    expect(kubectl("get serviceaccounts,roles,rolebindings -o name")).toBe(
      "serviceaccount/other\n",
    );
    expect(kubectl(`get namespace ${namespace} --show-labels`)).not.toContain("allowed");
    expect(isTerminating()).toBe(false);
  });

  it("stops quietly when the reader of its output has gone", async () => {
    const informer = run("informer", "--kubeconfig", admin);
    await informer.prints(/watch=\S+ 200/);
    informer.closeOutput();
    // Each ConfigMap makes it print, and Node swallows only the first failed write.
    for (const name of ["a", "b", "c"]) kubectl(`create configmap ${name}`);
    expect(await informer.exitCode).toBe(0);
    expect(informer.output).not.toContain("EPIPE");
  });

  it("neither uses nor deletes a namespace that it did not create", async () => {
    kubectl(`create namespace ${namespace}`);
    for (const action of ["informer", "clean-up"])
      expect(await finish(2, action, "--kubeconfig", admin)).toContain("did not create it");
    expect(isTerminating()).toBe(false);
  });

  describe("explains", () => {
    const refusal = (user: object, cluster?: object) =>
      finish(2, "informer", "--kubeconfig", server.kubeconfigFor(user, cluster));

    it("a token that is no longer valid", async () => {
      expect(await refusal({ token: "stale" })).toMatch(/rejected the credentials.*has expired/);
    });

    it("a server certificate from another authority", async () => {
      const cluster = { "certificate-authority": certificates.caFile };
      expect(await refusal({ token: server.token }, cluster)).toContain("is not trusted");
    });

    it("the rights that a user with a client certificate lacks", async () => {
      const output = await refusal({
        "client-certificate-data": btoa(certificates.cert),
        "client-key-data": btoa(certificates.key),
      });
      expect(output).toContain(`lacks these rights:\n  list configmaps (-n ${namespace})`);
    });

    it("a credential plugin that is not installed", async () => {
      const command = path.join(folder, "login");
      expect(await refusal({ exec: { command } })).toMatch(/Cannot use the context.*ENOENT/);
    });

    it("a stopped cluster, in Chinese, through the launcher", async () => {
      const cluster = { server: `https://127.0.0.1:${await freePort()}` };
      const kubeconfig = path.relative(folder, server.kubeconfigFor({}, cluster));
      const launcher = path.join(root, "scripts/reconcile.mjs");
      const args = [launcher, "run", "informer", "--kubeconfig", kubeconfig, "--lang", "zh"];
      const command = new Watched(process.execPath, args, folder);
      expect(await command.exitCode).toBe(2);
      expect(command.output).toContain(`无法连接 ${cluster.server}：connect ECONNREFUSED`);
    });
  });
});
