import { describe, expect, it } from "vitest";
import { Simulation } from "@/lib/sim";
import { drain } from "@/lib/sim/testing/drain";
import type {
  Capabilities,
  DockerClient,
  ImageService,
  Json,
  RuntimeService,
} from "@reconcile/api";
import { CriRuntime } from "./cri-runtime";
import { CriServer, RemoteRuntime } from "./cri-server";
import { DockerDaemon, RemoteDocker } from "./docker-daemon";
import { DockerEngine } from "./docker-engine";
import type { OfferedImage } from "./images";

const registry: OfferedImage[] = [
  { digest: "sha256:1", refs: ["web:1", "web:2", "mirror.test/web:1"] },
  { digest: "sha256:2", refs: ["stubborn:1"], program: { stopsAfter: Infinity } },
  { digest: "sha256:3", refs: ["job:1"], program: { exitsAfter: 300, exitCode: 3 } },
];

/** A client of a server, each a process of its own. */
function client<T extends { onMessage(from: string, message: Json): boolean }>(
  sim: Simulation,
  make: (cap: Capabilities) => T,
): T {
  return sim.spawn("client", (cap) => {
    const remote = make(cap);
    return {
      start() {},
      remote,
      onMessage: (from, message) => {
        remote.onMessage(from, message);
      },
    };
  }).component!.remote;
}

function docker(): { sim: Simulation; engine: DockerClient } {
  const sim = new Simulation({ seed: 1, drain });
  const served = new DockerEngine(sim.clock, registry, ["web:1", "stubborn:1", "job:1"]);
  sim.spawn("dockerd", (cap) => new DockerDaemon(cap, served));
  return { sim, engine: client(sim, (cap) => new RemoteDocker(cap)) };
}

describe("the Docker-like engine, over its socket", () => {
  it("answers with Docker's status codes", async () => {
    const { sim, engine } = docker();
    await sim.drive(async () => {
      const id = await engine.createContainer("a", { image: "web:1" });
      await expect(engine.createContainer("a", { image: "web:1" })).rejects.toMatchObject({
        statusCode: 409,
      });
      await expect(engine.createContainer("b", { image: "none" })).rejects.toThrow(
        "No such image: none:latest",
      );
      await engine.startContainer(id);
      await engine.startContainer(id);
      await expect(engine.removeContainer(id)).rejects.toMatchObject({ statusCode: 409 });
      await engine.stopContainer(id, 1_000);
      await engine.stopContainer(id, 1_000);
      await engine.removeContainer(id);
      await expect(engine.stopContainer(id, 1_000)).rejects.toMatchObject({ statusCode: 404 });
    });
  });

  it("lists what runs, and the rest only if asked to", async () => {
    const { sim, engine } = docker();
    await sim.drive(async () => {
      const id = await engine.createContainer("a", { image: "web:1", labels: { app: "a" } });
      expect(await engine.listContainers()).toEqual([]);
      expect(await engine.listContainers({ all: true, labels: { app: "b" } })).toEqual([]);
      expect(await engine.listContainers({ all: true, labels: { app: "a" } })).toMatchObject([
        { id, state: "created", ipAddress: "" },
      ]);
    });
  });

  it("lets a container share the network of one that runs", async () => {
    const { sim, engine } = docker();
    await sim.drive(async () => {
      const owner = await engine.createContainer("owner", { image: "web:1" });
      const guest = await engine.createContainer("guest", {
        image: "web:1",
        networkMode: `container:${owner}`,
      });
      await expect(engine.startContainer(guest)).rejects.toMatchObject({ statusCode: 409 });
      await engine.startContainer(owner);
      await engine.startContainer(guest);
      const { ipAddress } = await engine.inspectContainer(owner);
      expect(ipAddress).not.toBe("");
      expect(await engine.inspectContainer(guest)).toMatchObject({ ipAddress });
      await engine.stopContainer(owner, 0);
      // It runs on, without a network: Docker knows of no pod that would end with it.
      expect(await engine.inspectContainer(guest)).toMatchObject({
        state: "running",
        ipAddress: "",
      });
    });
  });

  it("kills what takes no notice of SIGTERM, and keeps the code of what ends by itself", async () => {
    const { sim, engine } = docker();
    await sim.drive(async () => {
      const stubborn = await engine.createContainer("s", { image: "stubborn:1" });
      const job = await engine.createContainer("j", { image: "job:1" });
      await engine.startContainer(stubborn);
      await engine.startContainer(job);
      const asked = sim.now;
      await engine.stopContainer(stubborn, 2_000);
      expect(sim.now - asked).toBeGreaterThanOrEqual(2_000);
      expect(await engine.inspectContainer(stubborn)).toMatchObject({ exitCode: 137 });
      expect(await engine.inspectContainer(job)).toMatchObject({ state: "exited", exitCode: 3 });
    });
  });

  it("takes one name after the other from an image", async () => {
    const { sim, engine } = docker();
    await sim.drive(async () => {
      await engine.pullImage("web:2");
      await engine.pullImage("mirror.test/web:1");
      const { id } = await engine.inspectImage("web:1");
      await expect(engine.removeImage(id)).rejects.toMatchObject({ statusCode: 409 });
      for (const name of ["web:1", "web:2", "mirror.test/web:1"]) {
        expect(await engine.inspectImage(id)).toMatchObject({ id });
        await engine.removeImage(name);
      }
      await expect(engine.inspectImage(id)).rejects.toMatchObject({ statusCode: 404 });
    });
  });
});

describe("the CRI runtime, over its socket", () => {
  const metadata = { name: "web", namespace: "default", uid: "1", attempt: 0 };
  const container = { metadata: { name: "app", attempt: 0 }, image: { image: "web:1" } };

  async function withRuntime(script: (runtime: RuntimeService & ImageService) => Promise<void>) {
    const sim = new Simulation({ seed: 1, drain });
    const served = new CriRuntime(sim.clock, registry);
    sim.spawn("containerd", (cap) => new CriServer(cap, served));
    const { client: runtime } = client(sim, (cap) => new RemoteRuntime(cap, "containerd"));
    await sim.drive(() => script(runtime));
  }

  it("refuses with gRPC's codes", () =>
    withRuntime(async (runtime) => {
      const sandbox = await runtime.runPodSandbox({ metadata });
      await expect(runtime.runPodSandbox({ metadata })).rejects.toMatchObject({
        code: "ALREADY_EXISTS",
      });
      await expect(runtime.createContainer(sandbox, container, { metadata })).rejects.toMatchObject(
        { code: "NOT_FOUND" },
      );
      expect(await runtime.imageStatus(container.image)).toBeUndefined();
      await runtime.pullImage(container.image);
      const id = await runtime.createContainer(sandbox, container, { metadata });
      await expect(runtime.createContainer(sandbox, container, { metadata })).rejects.toMatchObject(
        { code: "ALREADY_EXISTS" },
      );
      await runtime.startContainer(id);
      await runtime.stopContainer(id, 0);
      await expect(runtime.startContainer(id)).rejects.toMatchObject({
        code: "FAILED_PRECONDITION",
      });
      await expect(runtime.containerStatus("none")).rejects.toMatchObject({ code: "NOT_FOUND" });
    }));

  it("ends a sandbox with all that is in it", () =>
    withRuntime(async (runtime) => {
      await runtime.pullImage(container.image);
      const sandbox = await runtime.runPodSandbox({ metadata });
      const id = await runtime.createContainer(sandbox, container, { metadata });
      await runtime.startContainer(id);
      await runtime.stopPodSandbox(sandbox);
      expect(await runtime.containerStatus(id)).toMatchObject({
        state: "CONTAINER_EXITED",
        exitCode: 137,
      });
      expect(await runtime.podSandboxStatus(sandbox)).toMatchObject({
        state: "SANDBOX_NOTREADY",
        network: { ip: "" },
      });
      await runtime.removePodSandbox(sandbox);
      expect(await runtime.listContainers()).toEqual([]);
    }));
});
