import { deepStrictEqual } from "node:assert";
import type { ImageService, RuntimeService } from "@/labs/api";
import { Images } from "@/labs/cri/solution/images";
import { formatReference, normalizeReference } from "@/labs/cri/solution/reference";
import { ContainerRuntime } from "@/labs/cri/solution/runtime";
import { pauseImage } from "@/labs/runtime-adapter/solution/convert";
import { DockerImages } from "@/labs/runtime-adapter/solution/docker_images";
import { DockerShim } from "@/labs/runtime-adapter/solution/docker_shim";
import { CriRuntime } from "@/labs/world/runtime/cri-runtime";
import { DockerEngine } from "@/labs/world/runtime/docker-engine";
import { ImageRegistry, type LayeredImage } from "@/labs/world/runtime/image-registry";
import type { OfferedImage } from "@/labs/world/runtime/images";
import { idMaker } from "@/labs/world/runtime/node-parts";
import { LowLevelRuntime } from "@/labs/world/runtime/oci-runtime";
import { NodeNetwork } from "@/labs/world/runtime/pod-network";
import type { Simulation } from "@/lib/sim";
import { excepted } from "../exceptions";
import { Fields } from "../fields";
import type { Adapter } from "../types";
import { simulation } from "./simulated";

type Runtime = RuntimeService & ImageService;

/** For containers of which a case does not say the image. */
const anyImage: OfferedImage = { digest: "sha256:any", refs: ["anything:1"] };
const pause: OfferedImage = { digest: "sha256:pause", refs: [pauseImage] };

/** All ways to run a pod: the world's own runtime, the runtime adapter's reference on Docker, and the runtime that the lab on the CRI builds. */
const runtimes: Readonly<
  Record<string, (sim: Simulation, registry: readonly OfferedImage[]) => Runtime>
> = {
  "the CRI runtime": ({ clock }, registry) => new CriRuntime(clock, registry),
  "the adapter on Docker": ({ clock }, registry) => {
    const docker = new DockerEngine(clock, registry, [pauseImage]);
    return together(new DockerShim(docker), new DockerImages(docker));
  },
  "the lab's runtime": ({ clock }, registry) => {
    const images = new Images(new ImageRegistry(registry.map(layered)));
    const network = new NodeNetwork();
    const newId = idMaker(3);
    const handlers = { "": new LowLevelRuntime(clock) };
    return together(new ContainerRuntime({ clock, newId, images, network, handlers }), images);
  },
};

/** Both services of a runtime as one object. */
function together(runtime: RuntimeService, images: ImageService): Runtime {
  return new Proxy(runtime as Runtime, {
    get(_, name) {
      const service = (name in images ? images : runtime) as unknown as Record<
        string,
        () => unknown
      >;
      return service[name as string]?.bind(service);
    },
  });
}

/** An image that has a program, under full names. */
function layered({ digest, refs, user }: OfferedImage): LayeredImage {
  return {
    digest,
    refs: refs.map((ref) => formatReference(normalizeReference(ref))),
    layers: [[{ path: "bin/app", type: "file", content: "" }]],
    config: { Entrypoint: ["/bin/app"], User: user ?? "" },
  };
}

/** Traces of CRI calls, and how the user of an image is reported: each case on all runtimes. */
export const criRuntime: Adapter = async (testCase) => {
  for (const [name, make] of Object.entries(runtimes)) {
    const fields = new Fields(testCase, `on ${name}: case`);
    if (fields.has("from")) fields.string("from");
    if (fields.has("feature")) {
      if (fields.string("feature") !== "stats") fields.unknown("feature");
      return excepted("cri:stats");
    }
    const op = fields.string("op");
    const sim = simulation();
    if (op === "trace") {
      const offered = fields.has("registry") ? fields.list("registry") : [];
      const images = offered.map((image) => {
        image.string("image");
        return { digest: image.string("digest"), refs: image.strings("refs") };
      });
      const trace = new Trace(sim, make(sim, [pause, anyImage, ...images]));
      await sim.drive(async () => {
        await trace.begin();
        for (const step of fields.list("steps")) await trace.step(step);
      });
      for (const image of offered) image.finish();
    } else if (op === "imageUser") {
      const runtime = make(sim, [pause, { ...anyImage, user: testCase.name }]);
      const image = { image: anyImage.refs[0]! };
      await sim.drive(() => runtime.pullImage(image));
      const { uid = null, username = null } = (await runtime.imageStatus(image)) ?? {};
      fields.equal({ uid, username }, fields.value("expected"), "the user");
    } else fields.unknown("op");
    fields.finish();
  }
};

/** One reported object: a sandbox, a container or an image, in the words of the cases. */
type Reported = Readonly<Record<string, unknown>>;

class Trace {
  readonly #sim: Simulation;
  readonly #runtime: Runtime;
  /** Names of the case, to the runtime's ids. Images have their own. */
  readonly #ids = new Map<string, string>([["missing", "never-existed"]]);
  readonly #images = new Map<string, string>();
  #made = 0;
  /** The sandbox of each container's config, by sandbox id. */
  readonly #configs = new Map<string, Parameters<Runtime["runPodSandbox"]>[0]>();

  constructor(sim: Simulation, runtime: Runtime) {
    this.#sim = sim;
    this.#runtime = runtime;
  }

  async begin(): Promise<void> {
    await this.#runtime.pullImage({ image: anyImage.refs[0]! });
  }

  async step(step: Fields): Promise<void> {
    const expect = step.object("expect");
    const call = await this.#prepare(step.string("call"), step);
    const times = step.has("parallel") ? step.number("parallel") : 1;
    await Promise.all(Array.from({ length: times }, () => this.#check(call, expect)));
    expect.finish();
    step.finish();
  }

  async #check(call: () => Promise<unknown>, expect: Fields): Promise<void> {
    if (expect.has("error") && expect.boolean("error")) {
      const failed = await call().then(
        () => false,
        () => true,
      );
      return expect.equal(failed, true, "whether it is an error");
    }
    let result = await call();
    if (expect.has("ok")) expect.equal(true, expect.boolean("ok"), "whether it is fine");
    // States may take a moment.
    if (expect.has("state")) {
      for (let s = 0; s < 60 && (result as Reported).state !== expect.string("state"); s++) {
        await this.#sim.clock.sleep(1_000);
        result = await call();
      }
    }
    if (Array.isArray(result)) this.#checkList(result as Reported[], expect);
    else this.#checkOne(result as Reported | string | undefined, expect);
  }

  /** Exactly those that are named, of what this trace made. */
  #checkList(listed: readonly Reported[], expect: Fields): void {
    const kind = ["containers", "sandboxes", "images"].find((name) => expect.has(name));
    if (kind === undefined) return;
    const names = expect.strings(kind);
    const known = kind === "images" ? this.#images : this.#ids;
    const ours = new Set(known.values());
    const ids = listed.map(({ id }) => String(id)).filter((id) => ours.has(id));
    expect.equal(ids.sort(), names.map((name) => known.get(name)).sort(), kind);
    if (!expect.has("items")) return;
    for (const [i, item] of expect.list("items").entries()) {
      const id = known.get(names[i] ?? "");
      this.#checkOne(
        listed.find((one) => one.id === id),
        item,
      );
      item.finish();
    }
  }

  #checkOne(reported: Reported | string | undefined, expect: Fields): void {
    if (expect.has("image")) this.#checkImage(reported, expect);
    const { state, metadata, ...rest } = typeof reported === "object" ? reported : {};
    if (expect.has("state")) expect.equal(state, expect.string("state"), "state");
    for (const [name, actual] of Object.entries({ ...rest, metadata })) {
      if (["metadata", "labels", "annotations"].includes(name) && expect.has(name))
        expect.equal(holds(actual, expect.value(name)), true, `${name} ${JSON.stringify(actual)}`);
      if (["repoTags", "repoDigests"].includes(name) && expect.has(name))
        expect.equal([...(actual as string[])].sort(), expect.strings(name).sort(), name);
    }
  }

  /** The content, by the id that it had the first time. Null: an answer without an image. */
  #checkImage(reported: Reported | string | undefined, expect: Fields): void {
    if (expect.isNil("image")) return expect.equal(reported, undefined, "the image");
    const name = expect.string("image");
    const id =
      typeof reported === "object" ? String(reported.imageRef ?? reported.id) : (reported ?? "");
    for (const [other, known] of this.#images)
      if (known === id) expect.equal(other, name, "the image");
    if (!this.#images.has(name)) this.#images.set(name, id);
    expect.equal(id, this.#images.get(name), `the id of image ${name}`);
  }

  #id(name: string): string {
    const id = this.#ids.get(name);
    if (id === undefined) throw new Error(`nothing was named ${name}`);
    return id;
  }

  #image(step: Fields, fallback?: string): string {
    if (!step.has("image") && fallback !== undefined) return fallback;
    const image = step.value("image");
    if (typeof image === "string") return image;
    const named = new Fields(image, "image");
    const id = this.#images.get(named.string("idOf"));
    named.finish();
    return id ?? "never-pulled";
  }

  #filter(step: Fields): Record<string, unknown> {
    if (step.isNil("filter")) return {};
    const filter = step.object("filter");
    const fields: Record<string, unknown> = {};
    if (filter.has("id")) fields.id = this.#id(filter.string("id"));
    if (filter.has("state")) fields.state = filter.string("state");
    for (const name of ["sandbox", "podSandboxId"])
      if (filter.has(name)) fields.podSandboxId = this.#id(filter.string(name));
    if (filter.has("labelSelector")) fields.labelSelector = filter.value("labelSelector");
    filter.finish();
    return fields;
  }

  /** The call, ready to be made once or several times. */
  async #prepare(call: string, step: Fields): Promise<() => Promise<unknown>> {
    const runtime = this.#runtime;
    const as = step.has("as") ? step.string("as") : undefined;
    const named = async (made: Promise<string>) => {
      const id = await made;
      if (as !== undefined) this.#ids.set(as, id);
      return id;
    };
    const given = (name: string) => (step.has(name) ? { [name]: step.json(name) } : {});
    const unique = `made-${++this.#made}`;
    switch (call) {
      case "RunPodSandbox": {
        const metadata = { name: unique, namespace: "default", uid: unique, attempt: 0 };
        const config = { ...given("labels"), ...given("annotations") };
        const whole = {
          ...config,
          metadata: { ...metadata, ...(given("metadata").metadata as object | undefined) },
        };
        return async () => {
          const id = await named(runtime.runPodSandbox(whole));
          this.#configs.set(id, whole);
          return id;
        };
      }
      case "CreateContainer": {
        const sandbox = this.#id(step.string("sandbox"));
        const image = { image: this.#image(step, anyImage.refs[0]) };
        const metadata = {
          name: unique,
          attempt: 0,
          ...(given("metadata").metadata as object | undefined),
        };
        const config = { ...given("labels"), ...given("annotations"), metadata, image };
        const pod = this.#configs.get(sandbox) ?? {
          metadata: { name: unique, namespace: "default", uid: unique, attempt: 0 },
        };
        return () => named(runtime.createContainer(sandbox, config, pod));
      }
      case "StopPodSandbox":
      case "RemovePodSandbox":
      case "PodSandboxStatus": {
        const id = this.#id(step.string("sandbox"));
        if (call === "StopPodSandbox") return () => runtime.stopPodSandbox(id);
        if (call === "RemovePodSandbox") return () => runtime.removePodSandbox(id);
        return () => runtime.podSandboxStatus(id);
      }
      case "StartContainer":
      case "RemoveContainer":
      case "ContainerStatus": {
        const id = this.#id(step.string("container"));
        if (call === "StartContainer") return () => runtime.startContainer(id);
        if (call === "RemoveContainer") return () => runtime.removeContainer(id);
        return () => runtime.containerStatus(id);
      }
      case "StopContainer": {
        const id = this.#id(step.string("container"));
        const timeout = step.number("timeoutMs");
        return () => runtime.stopContainer(id, timeout);
      }
      case "ListPodSandbox": {
        const filter = this.#filter(step);
        return () => runtime.listPodSandbox(filter);
      }
      case "ListContainers": {
        const filter = this.#filter(step);
        return () => runtime.listContainers(filter);
      }
      case "ListImages":
        return () => runtime.listImages();
      case "PullImage":
      case "ImageStatus":
      case "RemoveImage": {
        const image = { image: this.#image(step) };
        if (call === "PullImage") return () => runtime.pullImage(image);
        if (call === "ImageStatus") return () => runtime.imageStatus(image);
        return () => runtime.removeImage(image);
      }
      default:
        return step.unknown("call");
    }
  }
}

/** Whether `actual` has all that is expected; it may have more. */
function holds(actual: unknown, expected: unknown): boolean {
  try {
    for (const [key, value] of Object.entries(expected as object))
      deepStrictEqual((actual as Reported)[key], value);
    return true;
  } catch {
    return false;
  }
}
