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
      en: "Nothing leaks if the claim is deleted after a crash during setup",
      zh: "准备卷的途中崩溃，之后 PVC 被删除，也不会有残留",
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
          en: `The driver completed ${call}, but Kubernetes crashed before it got the response. The claim and its pod were then deleted. After Kubernetes restarts, it should clean up everything. Some resources were left behind`,
          zh: `驱动完成了 ${call}，但 Kubernetes 没收到响应就崩溃了，随后 PVC 和 Pod 都被删除。Kubernetes 恢复后应全部清理干净。残留的资源`,
        }).toEqual([]);
        await scene.settled();
      }
    },
  );

  lab.test(
    "crash.leaving",
    {
      en: "After a crash during cleanup, the next run finishes the job",
      zh: "清理途中崩溃，下一次运行会完成剩余的清理",
    },
    async (t) => {
      for (let after = 1; after <= most; after++) {
        const scene = new StorageScene(t);
        await scene.reach("data", [web]);
        scene.play.crashAfter("kubernetes", after);
        scene.want("data", undefined);
        await scene.tried();
        t.expect(await scene.left(), {
          en: `The claim and its pod were deleted, and Kubernetes crashed after cleanup call number ${after}. After it restarts, it should finish the cleanup. Some resources were left behind`,
          zh: `PVC 和 Pod 已删除，清理到第 ${after} 个调用时 Kubernetes 崩溃。恢复后它应完成剩余的清理。残留的资源`,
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
      zh: "无论哪个调用失败，下一次运行都能完成剩余的工作",
    },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const direct = new DirectDriver(t, calls, "driver");
          for (const users of [[web], [moved], undefined]) {
            await direct.expectAfter(
              callOf(users),
              () => direct.reconcile("data", users),
              stateOf(users),
            );
          }
        },
        { perName: 2 },
      ),
  );

  lab.test(
    "crash.moving",
    {
      en: "The volume still reaches the right pods if a move is interrupted and the wanted pods change again",
      zh: "Pod 迁移中断后 wanted 再次变化，卷仍能交给正确的 Pod",
    },
    async (t) => {
      for (const next of [[web], undefined]) {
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
      }
    },
  );

  lab.test(
    "crash.any",
    {
      en: "Under random crashes and pod moves, no file is lost and nothing leaks",
      zh: "随机发生崩溃和 Pod 迁移时，文件不丢失，资源不泄漏",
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
      en: `The pod ${user.pod} on ${node} should see the contents that were last written to the volume`,
      zh: `${node} 上的 Pod ${user.pod} 应读到最后一次写入卷的内容`,
    }).toBe(written);
    written = `round ${round}`;
    machine.write(fileOf(user.pod), written);
  }
  await scene.reach("data", undefined);
  t.expect([...scene.play.cloud.accidents, ...(await scene.left())], {
    en: "No disk should be detached while it is mounted, and nothing should remain after the claim is deleted. Problems found",
    zh: "磁盘不应在仍有挂载时被分离，PVC 删除后也不应有残留。发现的问题",
  }).toEqual([]);
}
