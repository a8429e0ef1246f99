import { runBothPaths } from "@/labs/runtime-adapter/public/predictions";
import { runPod } from "@/labs/runtime-adapter/solution/kubelet";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { ManualClock } from "@/lib/sim/manual-clock";

export async function criCalls(): Promise<string[]> {
  const image = "nginx:1.29";
  const runtime = new CriRuntime(new ManualClock(), [{ digest: "sha256:bbbb", refs: [image] }]);
  const calls: string[] = [];
  const recorded = new Proxy(runtime, {
    get(_, name: string) {
      calls.push(name.charAt(0).toUpperCase() + name.slice(1));
      return (Reflect.get(runtime, name) as () => unknown).bind(runtime);
    },
  });
  await runPod(recorded, recorded, {
    metadata: { name: "web", namespace: "default", uid: "7d4e" },
    spec: { containers: [{ name: "app", image }] },
  });
  return calls;
}

export async function dockerPs(): Promise<string[]> {
  const started = (await runBothPaths()).find(({ call }) => call === "StartContainer");
  const names = started?.shim.docker ?? [];
  return [...names, `containers: ${names.length}`];
}
