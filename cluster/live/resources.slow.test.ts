import { describe, expect, it } from "vitest";
import { drain } from "@/lib/sim/testing/drain";
import { readClusterBundle } from "@/scripts/shared/cluster/built";
import { moduleId } from "./linker/module-id";
import { Session, type SessionOptions } from "@/cluster/session/session";

const kit = readClusterBundle();

/** A cluster of one node with 1Gi. */
function start(options: Partial<SessionOptions> = {}) {
  const session = new Session({ kit, drain, nodes: 1, memory: "1Gi", addons: [], ...options });
  const run = async (...lines: string[]) =>
    (await session.play(lines)).replace(/^\$ .*\n/gm, "").trim();
  return {
    run,
    read: (object: string, path: string) => run(`kubectl get ${object} -o 'jsonpath=${path}'`),
    async create(name: string, container: object, spec: object = {}) {
      const containers = [{ name: "app", ...container }];
      const pod = {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name },
        spec: { containers, ...spec },
      };
      session.shell.files.set("pod.json", JSON.stringify(pod));
      expect(await run("kubectl apply -f pod.json", "sleep 1")).toBe(`pod/${name} created`);
    },
  };
}

const resources = (name: string, request: string, limit?: string) => ({
  resources: { requests: { [name]: request }, ...(limit && { limits: { [name]: limit } }) },
});
const allocating = (size: string) => ({
  image: "polinux/stress",
  command: ["stress"],
  args: ["--vm", "1", "--vm-bytes", size, "--vm-hang", "1"],
});

describe("the tasks on kubernetes.io", () => {
  const { run, read, create } = start();

  it("lets a container use more memory than it requests", async () => {
    await create("within", { ...allocating("150M"), ...resources("memory", "100Mi", "200Mi") });
    expect(await run("kubectl top pod within")).toMatch(/^within +0m +152Mi$/m);
    expect(
      await run(
        "kubectl exec within -- sh -c 'cd /sys/fs/cgroup; cat memory.current memory.max cpu.max'",
      ),
    ).toBe(`${152 * 2 ** 20}\n${200 * 2 ** 20}\nmax 100000`);
  });

  it("kills and restarts a container that passes its memory limit", async () => {
    await create("beyond", { ...allocating("250M"), ...resources("memory", "50Mi", "100Mi") });
    expect(await run("kubectl get pod beyond -w & sleep 30; kill %1")).toMatch(
      /OOMKilled[^]*CrashLoopBackOff/,
    );
    const last = "{.status.containerStatuses[0].lastState.terminated";
    expect(await read("pod beyond", `${last}.reason} ${last}.exitCode}`)).toBe("OOMKilled 137");
    expect(await run("kubectl describe nodes")).toMatch(
      /OOMKilling .*Memory cgroup out of memory: .*\(stress\)/,
    );
    expect(await run("why pod/beyond")).toContain("at its memory limit of 100Mi");
  });

  it("throttles a container at its CPU limit", async () => {
    await create("busy", {
      image: "vish/stress",
      args: ["-cpus", "2"],
      ...resources("cpu", "0.5", "1"),
    });
    expect(await run("kubectl top pods --sort-by=cpu --no-headers")).toMatch(/^busy +1000m/);
    expect(await run("kubectl exec busy -- cat /sys/fs/cgroup/cpu.stat")).toMatch(
      /nr_throttled [1-9]/,
    );
  });

  it("leaves a pod pending that requests more than a node has", async () => {
    await create("huge", { ...allocating("150M"), ...resources("memory", "1000Gi") });
    expect(await run("kubectl describe pod huge")).toContain("Insufficient memory");
  });

  it("kills by QoS class when the node's memory is gone at once", async () => {
    await run("kubectl delete pods --all");
    const limits = { cpu: "700m", memory: "900Mi" };
    await create("best-effort", allocating("100M"), { restartPolicy: "Never" });
    await create("burstable", { ...allocating("90M"), ...resources("memory", "100Mi") });
    await create("guaranteed", { ...allocating("830M"), resources: { limits } });
    await run("sleep 2");
    expect(await read("pods", "{.items[*].status.qosClass}")).toBe(
      "BestEffort Burstable Guaranteed",
    );
    expect(await run("kubectl get pods")).toMatch(/OOMKilled[^]*Running +0 [^]*Running +0 /);
    expect(await run("kubectl describe node n1")).toContain(
      "System OOM encountered, victim process: stress",
    );
    expect(await run("why pod/best-effort")).toContain("oom_score_adj was 1000");
  });
});

describe("a node that is low on memory", () => {
  async function overcommitted(options?: Partial<SessionOptions>) {
    const cluster = start(options);
    await cluster.create("large", { ...allocating("640M"), ...resources("memory", "700Mi") });
    await cluster.create("greedy", { ...allocating("300M"), ...resources("memory", "100Mi") });
    await cluster.run("sleep 12");
    return cluster;
  }

  it("evicts, keeps new pods away, and recovers after five minutes", async () => {
    const { run, read, create } = await overcommitted();
    expect(await read("pod greedy", "{.status.phase} {.status.reason}: {.status.message}")).toBe(
      "Failed Evicted: The node was low on resource: memory. Threshold quantity: 100Mi, available: 80Mi. Container app was using 302Mi, request is 100Mi, has larger consumption of memory.",
    );
    expect(await run("kubectl describe pod greedy")).toMatch(
      /DisruptionTarget +True +TerminationByKubelet/,
    );
    expect(await run("why pod/greedy")).toContain("pod/large did not");
    await create("scheduled", { image: "nginx" });
    await create("pinned", { image: "nginx" }, { nodeName: "n1" });
    await create("burstable", { image: "nginx", ...resources("cpu", "10m") }, { nodeName: "n1" });
    expect(await run("kubectl get pods burstable large pinned scheduled")).toMatch(
      /Running[^]*Running[^]*Evicted[^]*Pending/,
    );
    await run("kubectl delete pod pinned", "sleep 310");
    expect(await read("node n1", "{.spec.taints[*].key}")).toBe("");
    expect(await read("pod scheduled", "{.status.phase}")).toBe("Running");
  });

  it("evicts the pod that the student's code ranks first", async () => {
    const { code, imports } = kit.table[moduleId("kubelet", "eviction")]!;
    const sparesGreedy = '.filter((one) => one.pod.pod.metadata.name !== "greedy").sort(';
    const eviction = {
      id: "eviction",
      code: String(code).replace(".sort(", sparesGreedy),
      imports: Object.fromEntries(
        Object.keys(imports).map((name) => [name, name.endsWith("thresholds") ? "thresholds" : ""]),
      ),
    };
    const { read } = await overcommitted({ replacements: { kubelet: [eviction] } });
    expect(await read("pods", "{.items[?(@.status.reason)].metadata.name}")).toBe("large");
  });
});

it("scales on the memory that containers use", async () => {
  const { run, read } = start();
  const target = { type: "Utilization", averageUtilization: 100 };
  const metric = { type: "Resource", resource: { name: "memory", target } };
  await run(
    "kubectl create deployment web --image=guestbook:heavy",
    "kubectl set resources deployment web --requests=memory=50Mi",
    "sleep 10",
    "kubectl autoscale deployment web --max=2",
    `kubectl patch hpa web -p '${JSON.stringify({ spec: { metrics: [metric] } })}'`,
    "sleep 20",
  );
  expect(await read("deployment web", "{.spec.replicas}")).toBe("2");
});
