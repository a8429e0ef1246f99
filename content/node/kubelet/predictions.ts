import { containersOf, HandNode, podOf } from "@/labs/kubelet/public/predictions";

/** Lets a pod's app crash and its node reboot, and logs the containers that start after each. */
export async function crashThenReboot(): Promise<string[]> {
  const node = new HandNode();
  const spec = {
    initContainers: containersOf({ migrate: "job:1" }),
    containers: containersOf({ app: "web:1" }),
  };
  const pod = podOf("web", {}, { metadata: { uid: "web" }, spec });
  const log: string[] = [];
  let migrations = 0;
  const settleAfter = async (event: string): Promise<void> => {
    const started: string[] = [];
    for (let second = 0; second < 60; second++) {
      started.push(...(await node.sync(pod)).map(({ name }) => name));
      node.wait(1_000);
    }
    migrations += started.filter((name) => name === "migrate").length;
    log.push(`${event} start ${started.join(", ")}`);
  };
  await settleAfter("new pod");
  await node.crash(pod);
  await settleAfter("app crashes");
  await node.reboot();
  await settleAfter("node reboots");
  return [...log, `runs of migrate: ${migrations}`];
}
