import type { VolumeUser } from "../starter/volume_calls";
import { callOf, fileOf, moved, stateOf, web } from "./order";
import { DirectDriver } from "./direct-driver";
import { StorageScene } from "./storage-scene";
import type { Builder } from "./student";

/** More calls than a volume's life has. */
const most = 20;

export function crashTests(lab: Builder): void {
  lab.test(
    "crash.forgotten",
    {
      en: "Cut off on the way up, then no longer wanted: nothing is left",
      zh: "途中崩溃，之后又不再需要：什么也不剩",
    },
    async (t) => {
      for (let after = 1; after <= most; after++) {
        const scene = new StorageScene(t);
        scene.play.crashAfter("kubernetes", after);
        scene.want("data", [web]);
        await scene.sim.advance(400);
        // There are no more calls: the pod has its volume.
        if (scene.play.crashIsPending) return scene.settled();
        const call = scene.play.calls.at(-1)?.split(" ")[0] ?? "";
        scene.want("data", undefined);
        await scene.tried();
        t.expect(await scene.left(), {
          en: `The driver has carried out ${call}, and Kubernetes crashes before it sees the answer. Meanwhile the claim and its pod are deleted. What is left once Kubernetes is back`,
          zh: `驱动完成了 ${call}，Kubernetes 还没收到响应就崩溃了。其间 PVC 和 Pod 都被删除。Kubernetes 恢复之后，剩下的东西`,
        }).toEqual([]);
        await scene.settled();
      }
    },
  );

  lab.test(
    "crash.leaving",
    {
      en: "Cut off on the way down: the rest is done later",
      zh: "撤回途中崩溃：剩下的步骤之后补完",
    },
    async (t) => {
      for (let after = 1; after <= most; after++) {
        const scene = new StorageScene(t);
        await scene.reach("data", [web]);
        scene.play.crashAfter("kubernetes", after);
        scene.want("data", undefined);
        await scene.tried();
        t.expect(await scene.left(), {
          en: `The claim and its pod are deleted, and Kubernetes crashes after call ${after} of the clean-up. What is left once it is back`,
          zh: `PVC 和 Pod 被删除，清理到第 ${after} 个调用时 Kubernetes 崩溃。它恢复之后，剩下的东西`,
        }).toEqual([]);
        await scene.settled();
        if (scene.play.crashIsPending) return;
      }
    },
  );

  lab.test(
    "crash.failed-call",
    {
      en: "Whichever call fails, the next run completes the work",
      zh: "无论哪个调用失败，下一次运行都能补完",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const direct = new DirectDriver(t, calls, "driver");
          for (const users of [[web], [moved], undefined])
            await direct.expectAfter(
              callOf(users),
              () => direct.reconcile("data", users),
              stateOf(users),
            );
        },
        { perName: 2 },
      ),
  );

  lab.test(
    "crash.moving",
    {
      en: "Cut off while a pod moves, and then the plan changes again",
      zh: "Pod 迁移途中被打断，之后计划又变了",
    },
    async (t) => {
      for (const next of [[web], undefined])
        await t.failEachCall(
          async (calls) => {
            const direct = new DirectDriver(t, calls, "driver");
            direct.canFail = false;
            await direct.repeat(callOf([web]), () => direct.reconcile("data", [web]));
            direct.canFail = true;
            await direct.outcome(() => direct.reconcile("data", [moved]));
            direct.canFail = false;
            await direct.expectAfter(
              `${callOf([moved])} → ${callOf(next)}`,
              () => direct.reconcile("data", next),
              stateOf(next),
            );
          },
          { perName: 1, lostResponses: /n2|Unpublish/ },
        );
    },
  );

  lab.test(
    "crash.any",
    {
      en: "Under random crashes and pod moves, no file is lost and nothing leaks",
      zh: "无论什么崩溃、Pod 怎么移动：文件不丢，最后什么也不剩",
    },
    (t) => t.seeds(3, (seed) => randomLife(new StorageScene(t, { seed }), t)),
  );
}

/** A claim's life with moving pods, in which each process may crash after any of its steps. */
export async function randomLife(
  scene: StorageScene,
  t: Parameters<Parameters<Builder["test"]>[2]>[0],
): Promise<void> {
  const { random } = scene.sim;
  let written: string | undefined;
  for (let round = 0; round < 6; round++) {
    const node = random.pick(["n1", "n2"]);
    const users: VolumeUser[] = ["web", "worker"]
      .filter(() => random.next() < 0.7)
      .map((pod) => ({ pod, node }));
    scene.play.crashAfter(
      random.pick(["kubernetes", "csi-controller", "n1", "n2"]),
      random.int(1, 8),
    );
    scene.want("data", users);
    // Plans may change before they have been carried out.
    if (random.next() < 0.3) {
      await scene.sim.advance(random.int(1, 30));
      continue;
    }
    await scene.settled();
    const [user] = users;
    if (user === undefined) continue;
    const machine = scene.play.nodes.get(node)!;
    t.expect(machine.read(fileOf(user.pod)), {
      en: `What ${user.pod} on ${node} reads in the file that was written last`,
      zh: `${node} 上的 ${user.pod} 读到的、最后一次写入的文件内容`,
    }).toBe(written);
    written = `round ${round}`;
    machine.write(fileOf(user.pod), written);
  }
  await scene.reach("data", undefined);
  t.expect([...scene.play.cloud.accidents, ...(await scene.left())], {
    en: "Disks that were detached while they were mounted, and what is left after the claim was deleted",
    zh: "还有挂载时就被分离的磁盘，以及 PVC 删除之后剩下的东西",
  }).toEqual([]);
}
