import { RpcError, type CloudDisks, type Mounter } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import type { Calls } from "@/lib/grader/harness/api";
import type { Simulation } from "@/lib/sim";
import { DiskCloud } from "@/labs/world/storage/disk-cloud";
import { withStagingFolder } from "@/labs/world/storage/staging-folder";
import { StorageNode } from "@/labs/world/storage/storage-node";
import { wrapped } from "@/labs/world/wrapped";
import { frozen } from "@/labs/world/testing/given";
import { guardInstance } from "@/labs/world/testing/guard-instance";
import type { CSIDriverClient, VolumeRecords, VolumeUser } from "../starter/volume_calls";
import { GiB } from "./storage-scene";
import type { Context } from "./student";

/** These take longer than the calls that follow them, so one that is not awaited is overtaken. */
const milliseconds: Readonly<Record<string, number>> = {
  format: 2,
  makeDir: 2,
  unmount: 2,
  nodeUnpublishVolume: 20,
  nodeUnstageVolume: 10,
  controllerUnpublishVolume: 4,
  controllerPublishVolume: 3,
  nodeStageVolume: 2,
};

/**
 * The student's driver, called directly instead of over the simulated network. That is cheap enough to run a scenario once for every call that can fail.
 */
export class DirectDriver {
  readonly cloud: DiskCloud;
  readonly nodes: Readonly<Record<"n1" | "n2", StorageNode>>;
  readonly driver: CSIDriverClient;
  /** The records that `reconcileVolume` has made, by claim. */
  readonly records = new Map<string, readonly VolumeUser[]>();
  /** While this is false, calls are neither counted nor made to fail. */
  canFail = true;
  readonly #t: Context;
  readonly #sim: Simulation;
  readonly #calls: Calls | undefined;

  /** @param calls lets the calls to the cloud and to the mounter fail, or with `level: "driver"` the calls to the driver itself */
  constructor(t: Context, calls?: Calls, level: "backend" | "driver" = "backend") {
    this.#t = t;
    this.#sim = t.sim();
    this.#calls = calls;
    this.cloud = new DiskCloud(this.#sim.clock);
    this.nodes = { n1: new StorageNode(this.cloud, "n1"), n2: new StorageNode(this.cloud, "n2") };
    const reached = <T extends object>(at: typeof level, name: string, service: T): T =>
      at === level ? guardInstance(t, this.#unreliable(name, service)) : service;
    const { controller, node } = t.student;
    const nodeService = (name: string) => {
      const machine = this.nodes[name as "n1" | "n2"];
      const server = new node.NodeServer(reached<Mounter>("backend", "mounter", machine), name);
      return reached("driver", name, withStagingFolder(withFrozenRequests(server), machine));
    };
    const server = new controller.ControllerServer(
      reached<CloudDisks>("backend", "cloud", this.cloud),
    );
    this.driver = {
      controller: reached("driver", "controller", withFrozenRequests(server)),
      node: nodeService,
    };
  }

  /** `OK`, or the code of the call's error. */
  async outcome(call: (driver: CSIDriverClient) => Promise<unknown>): Promise<string> {
    const settled = await this.#sim.settle((async () => call(this.driver))(), { maxEvents: 2_000 });
    if (settled.kind === "resolved") return "OK";
    if (settled.kind !== "rejected") return "never answered";
    if (!(settled.error instanceof RpcError)) throw settled.error;
    return settled.error.code;
  }

  /** Makes a call, and repeats it once if the injected failure came through. Fails on any other error. */
  async repeat(what: string, call: (driver: CSIDriverClient) => Promise<unknown>): Promise<void> {
    const failedBefore = this.#calls?.failed;
    let code = await this.outcome(call);
    if (code === "UNAVAILABLE" && this.#calls?.failed !== failedBefore)
      code = await this.outcome(call);
    const advice =
      this.#calls?.failed === undefined
        ? { en: "", zh: "" }
        : {
            en: ". When a call fails with UNAVAILABLE, let that error through, and Kubernetes will try again",
            zh: "。某个调用以 UNAVAILABLE 失败时，请原样抛出这个错误，Kubernetes 会重试",
          };
    const state = code === "OK" ? "" : (await this.state()).join(", ") || "-";
    this.#t
      .expect(code, {
        en: `${what} should succeed. Current state: ${state}${advice.en}`,
        zh: `${what} 应当成功。现有的资源：${state}${advice.zh}`,
      })
      .toBe("OK");
  }

  /** Like {@link repeat}, and checks {@link state} as soon as the call has succeeded. */
  async expectAfter(
    what: string,
    call: (driver: CSIDriverClient) => Promise<unknown>,
    expected: readonly string[],
  ): Promise<void> {
    let state: string[] = [];
    await this.repeat(what, async (driver) => {
      await call(driver);
      state = await this.state();
    });
    const message: Text = {
      en: `${what} reported success, but the disks, mounts and directories were not yet in the right state. Await every step, and don't hide its errors`,
      zh: `${what} 已报告成功，但磁盘、挂载和目录的状态还不对。每一步都要 await，也不要吞掉它的错误`,
    };
    this.#t.expect(state, message).toEqual([...expected].sort());
  }

  /** One run of the student's `reconcileVolume`. */
  reconcile(
    claim: string,
    wanted: readonly VolumeUser[] | undefined,
    driver = this.driver,
  ): Promise<void> {
    const copy = (users: readonly VolumeUser[]) => users.map((user) => ({ ...user }));
    const records: VolumeRecords = {
      read: (name) => {
        const users = this.records.get(name);
        return users && copy(users);
      },
      write: (name, users) => void this.records.set(name, copy(users)),
      delete: (name) => void this.records.delete(name),
    };
    return this.#t.student.volume_manager.reconcileVolume(
      driver,
      records,
      claim,
      wanted && frozen(copy(wanted)),
    );
  }

  /** Creates a disk without the student's driver, and attaches it to these nodes. */
  async disk(name: string, ...nodes: readonly string[]): Promise<string> {
    const { id } = await this.cloud.createDisk(name, { sizeBytes: 10 * GiB });
    for (const node of nodes) await this.cloud.attachDisk(id, node);
    return id;
  }

  /** Such as `disk data on n1`, `mount n1:/staging` and `folder n1:/pods/web`, sorted. Accidents are listed too. */
  async state(): Promise<string[]> {
    const { n1, n2 } = this.nodes;
    const folders = [n1, n2].flatMap(({ name, emptyFolders }) =>
      emptyFolders.map((path) => `folder ${name}:${path}`),
    );
    const [disks, first, second] = await Promise.all([
      this.cloud.listDisks(),
      n1.list(),
      n2.list(),
    ]);
    return [
      ...disks.map(
        ({ name, attachments }) =>
          `disk ${name}${attachments.map(({ node }) => ` on ${node}`).join("")}`,
      ),
      ...first.map(({ path }) => `mount n1:${path}`),
      ...second.map(({ path }) => `mount n2:${path}`),
      ...folders,
      ...this.cloud.accidents.map((disk) => `${disk} was detached while it was mounted`),
    ].sort();
  }

  /** The same service, whose calls take time and can fail. */
  #unreliable<T extends object>(name: string, service: T): T {
    const slow = wrapped(service, async (call, _, run) => {
      await this.#sim.clock.sleep(milliseconds[call] ?? 1);
      return run();
    });
    const failing =
      this.#calls?.wrap(name, slow, () => new RpcError("UNAVAILABLE", "try again")) ?? slow;
    return new Proxy(service, {
      get: (_, method) => (this.canFail ? failing : slow)[method as keyof T],
    });
  }
}

function withFrozenRequests<T extends object>(server: T): T {
  return wrapped(server, (_call, requests, run) => {
    frozen(requests);
    return run();
  });
}
