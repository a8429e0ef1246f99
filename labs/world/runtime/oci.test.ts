import { describe, expect, it } from "vitest";
import type { FileNode, FileTree, Json, OCIBundle } from "@/labs/api";
import { Simulation } from "@/lib/sim";
import { ManualClock } from "@/lib/sim/manual-clock";
import { drain } from "@/lib/sim/testing/drain";
import { childrenOf, follow, locate, put, remove } from "./files";
import { ImageRegistry } from "./image-registry";
import { LowLevelRuntime } from "./oci-runtime";
import { NodeNetwork } from "./pod-network";
import { RegistryServer, RemoteRegistry } from "./registry-server";

const file = (content = ""): FileNode => ({ type: "file", content });
const link = (linkname: string): FileNode => ({ type: "symlink", linkname });
const treeOf = (nodes: Readonly<Record<string, FileNode>>): FileTree =>
  new Map(Object.entries(nodes));

describe("paths in a file tree", () => {
  const tree = treeOf({
    usr: { type: "dir" },
    "usr/bin": { type: "dir" },
    "usr/bin/sh": file(),
    bin: link("usr/bin"),
    out: link("../../etc"),
    etc: { type: "dir" },
    a: link("b"),
    b: link("a"),
  });

  it.each([
    ["./usr/", "usr"],
    ["bin", "bin"],
    ["bin/sh", "usr/bin/sh"],
    ["../../etc/passwd", "etc/passwd"],
    ["out/passwd", "etc/passwd"],
    ["./", ""],
  ])("puts %s at %s", (path, key) => {
    expect(locate(tree, path)).toBe(key);
  });

  it("follows a link at the end when a program is looked up, and no circle for ever", () => {
    expect(follow(tree, "/bin")).toBe("usr/bin");
    expect(() => follow(tree, "a/x")).toThrow("too many levels of symbolic links");
  });

  it("makes missing directories, and removes one with all that is in it but not what begins alike", () => {
    const changed = treeOf({ "srv-old": file() });
    put(changed, "srv/data/x", file());
    expect(changed.get("srv/data")).toEqual({ type: "dir" });
    expect(childrenOf(changed, "")).toEqual(["srv-old", "srv"]);
    put(changed, "", { type: "dir" });
    expect(changed.has("")).toBe(false);
    remove(changed, "srv");
    expect([...changed.keys()]).toEqual(["srv-old"]);
    expect(() => put(changed, "srv-old/x", file())).toThrow("srv-old is not a directory");
  });
});

describe("a low-level runtime", () => {
  const bundle = (command: string, env: string[] = []): OCIBundle => ({
    config: { process: { args: [command], env, cwd: "/" }, linux: { namespaces: [] } },
    rootfs: treeOf({ bin: { type: "dir" }, "bin/job": file("exitsAfter=50 exitCode=3") }),
  });

  it("finds a program by path and by PATH, and says what is missing", async () => {
    const runc = new LowLevelRuntime(new ManualClock());
    await runc.create("1", bundle("/bin/job"));
    await runc.create("2", bundle("job"));
    await expect(runc.create("3", bundle("job", ["PATH=/sbin"]))).rejects.toThrow(
      'exec: "job": executable file not found in $PATH',
    );
    await expect(runc.create("1", bundle("/bin/job"))).rejects.toThrow("exists");
  });

  it("goes from created over running to stopped, and refuses what does not fit", async () => {
    const clock = new ManualClock();
    const runc = new LowLevelRuntime(clock);
    await runc.create("1", bundle("/bin/job"));
    await expect(runc.kill("1", "SIGTERM")).rejects.toThrow("not running");
    await runc.start("1");
    await expect(runc.start("1")).rejects.toThrow("running");
    await expect(runc.delete("1")).rejects.toThrow("not stopped");
    clock.advanceTo(50);
    await runc.wait("1");
    expect(runc.state("1")).toMatchObject({ status: "stopped", exitCode: 3, finishedAt: 50 });
    await runc.delete("1");
    expect(() => runc.state("1")).toThrow("does not exist");
  });

  it("runs commands in a running container, which end with it at the latest", async () => {
    const clock = new ManualClock();
    const runc = new LowLevelRuntime(clock);
    const check = file("exitsAfter=20 exitCode=1 stderr=refused");
    const { config, rootfs } = bundle("/bin/job");
    await runc.create("1", { config, rootfs: new Map(rootfs).set("bin/check", check) });
    await expect(runc.exec("1", ["/bin/check"])).rejects.toThrow("created");
    await runc.start("1");
    await expect(runc.exec("1", ["/bin/none"])).rejects.toThrow("no such file");
    const answered = await runc.exec("1", ["/bin/check"]);
    expect(answered.stderr).toBe("");
    clock.advanceTo(20);
    expect(await answered.wait()).toBe(1);
    expect(answered.stderr).toBe("refused");
    clock.advanceTo(40);
    const cutOff = await runc.exec("1", ["/bin/check"]);
    expect(runc.commands("1")[1]).toEqual({ command: "/bin/check", state: "running" });
    clock.advanceTo(50);
    expect(await cutOff.wait()).toBe(137);
    await cutOff.kill();
    expect(cutOff.stderr).toBe("");
  });
});

it("gives each sandbox an address until it is given back", async () => {
  const network = new NodeNetwork();
  const a = await network.setUp("a");
  const b = await network.setUp("b");
  expect(a.ip).not.toBe(b.ip);
  await network.tearDown("a");
  await network.tearDown("a");
  expect(await network.setUp("c")).toMatchObject({ ip: a.ip });
});

it("serves images over the network by tag and by digest, and no others", async () => {
  const sim = new Simulation({ seed: 1, drain });
  const images = new ImageRegistry([]);
  const layers = [[{ path: "app", type: "file", content: "1" } as const]];
  const manifest = images.push({ refs: ["quay.io/team/web:1"], layers });
  sim.spawn("registry", (cap) => new RegistryServer(cap, images));
  const { component } = sim.spawn("containerd", (cap) => {
    const remote = new RemoteRegistry(cap);
    const onMessage = (from: string, message: Json) => void remote.onMessage(from, message);
    return { start() {}, onMessage, remote };
  });
  const { remote } = component!;
  await sim.drive(async () => {
    expect(await remote.manifest("quay.io/team/web", "1")).toEqual(manifest);
    expect(await remote.manifest("quay.io/team/web", manifest.digest)).toEqual(manifest);
    expect(await remote.layer("quay.io/team/web", manifest.layers[0]!)).toEqual(layers[0]);
    await expect(remote.manifest("quay.io/team/web", "2")).rejects.toMatchObject({
      code: "NOT_FOUND",
    });
    await expect(remote.manifest("docker.io/team/web", "1")).rejects.toThrow();
  });
});
