import type { NodeScene } from "./node-scene";
import { containerOf, sandboxOf } from "./node-scene";

const verbs = [
  "runPodSandbox",
  "createContainer",
  "startContainer",
  "stopContainer",
  "removeContainer",
  "stopPodSandbox",
  "removePodSandbox",
] as const;

/** Makes random calls, and tells after each how it ended and what the runtime then lists. What has no id yet is called by one that never existed. */
export async function play(scene: NodeScene, calls = 40): Promise<string[]> {
  const { runtime, sim } = scene;
  const ids = new Map<string, string>();
  const told: string[] = [];
  for (const image of ["web:1", "stubborn:1"]) await scene.pull(image);
  for (let i = 0; i < calls; i++) {
    // More beginnings than endings, so that there is something to end.
    const verb = sim.random.pick([...verbs, ...verbs.slice(0, 3), ...verbs.slice(0, 3)]);
    const pod = sim.random.pick(["a", "b"]);
    const name = sim.random.pick(["web", "stubborn"]);
    const container = `${pod}/${name}`;
    const sandbox = ids.get(pod) ?? "gone";
    const id = ids.get(container) ?? "gone";
    if (await isUnspecified(scene, verb, sandbox, id)) continue;
    const ended = await scene.outcome(`${verb} ${container}`, async () => {
      if (verb === "runPodSandbox") {
        ids.set(pod, await runtime.runPodSandbox(sandboxOf(pod)));
      } else if (verb === "createContainer") {
        ids.set(
          container,
          await runtime.createContainer(sandbox, containerOf(name), sandboxOf(pod)),
        );
      } else if (verb === "stopContainer") {
        await runtime.stopContainer(id, 1_000);
      } else if (verb === "startContainer" || verb === "removeContainer") {
        await runtime[verb](id);
      } else {
        await runtime[verb](sandbox);
      }
    });
    told.push(`${verb} ${container}: ${ended === "no error" ? ended : "an error"}`);
    told.push(...(await listed(scene)));
  }
  return told;
}

/**
 * The instructions do not say whether it is an error to create a container in a stopped sandbox, or
 * to start a container for the second time.
 */
async function isUnspecified(
  { runtime }: NodeScene,
  verb: (typeof verbs)[number],
  sandboxId: string,
  containerId: string,
): Promise<boolean> {
  if (verb === "createContainer") {
    const [sandbox] = await runtime.listPodSandbox({ id: sandboxId });
    return sandbox?.state === "SANDBOX_NOTREADY";
  }
  if (verb === "startContainer") {
    const [container] = await runtime.listContainers({ id: containerId });
    return container !== undefined && container.state !== "CONTAINER_CREATED";
  }
  return false;
}

async function listed({ runtime, network, runc }: NodeScene): Promise<string[]> {
  const sandboxes = await runtime.listPodSandbox();
  const containers = await runtime.listContainers();
  return [
    ...sandboxes.map(({ metadata, state }) => `  ${metadata.name} ${state}`).sort(),
    ...containers.map(({ metadata, state }) => `  ${metadata.name} ${state}`).sort(),
    `  ${network.given.size} addresses, ${runc.show().length} containers in runc`,
  ];
}
