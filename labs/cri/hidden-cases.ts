import { hiddenCase } from "@/labs/world/testing/hidden-case";
import { bundle } from "./behaviours/bundles";
import { changed } from "./behaviours/changes";
import { storeOf } from "./behaviours/image-store";
import { NodeScene, sandboxOf } from "./behaviours/node-scene";
import { outcome } from "./behaviours/refusal";
import { SmallRegistry, digestOf } from "./behaviours/small-registry";
import type { Builder } from "./behaviours/student";

/** The visible rules of each stage, with other names and numbers. */
export function hiddenCases(lab: Builder): void {
  hiddenCase(
    lab,
    "reference",
    {
      en: "Other image names are parsed and expanded correctly",
      zh: "其他镜像名同样能正确解析和补全",
    },
    async (t, same) => {
      const { parseReference, normalizeReference, pullReference } = t.student.reference;
      same(parseReference("hub.corp:8443/data/etl/spark:3.5"), {
        domain: "hub.corp:8443",
        path: "data/etl/spark",
        tag: "3.5",
        digest: "",
      });
      same(await outcome(() => parseReference("data/Spark:3.5")), "INVALID_ARGUMENT");
      same(
        ["redis:7", "index.docker.io/acme/redis"].map((name) => normalizeReference(name)),
        [
          { domain: "docker.io", path: "library/redis", tag: "7", digest: "" },
          { domain: "docker.io", path: "acme/redis", tag: "", digest: "" },
        ],
      );
      same(
        ["ghcr.io/acme/cli", `ghcr.io/acme/cli:2@${digestOf("7")}`].map(
          (name) => pullReference(name).tag,
        ),
        ["latest", ""],
      );
    },
  );

  hiddenCase(
    lab,
    "changes",
    { en: "changesBetween compares other file systems", zh: "changesBetween 能比较其他文件系统" },
    (t, same) => {
      same(
        changed(
          t,
          ["opt/", "opt/jdk = 17", "opt/tmp = 1", "srv/", "srv/index = 1", "var = 1"],
          ["home/", "opt/", "opt/jdk = 21", "var = 1"],
        ),
        [".wh.srv", "home/", "opt/.wh.tmp", "opt/jdk"],
      );
    },
  );

  hiddenCase(
    lab,
    "images",
    { en: "Other images are pulled, found and removed", zh: "其他镜像同样能拉取、查找和删除" },
    async (t, same) => {
      const registry = new SmallRegistry()
        .push("etl:7", "7", "ca", "5")
        .push("cli:9", "9", "cab", "6");
      const { images, pull, files, tags } = storeOf(t, registry);
      await pull("etl:7");
      same(await pull("cli:9"), digestOf("9"));
      same([...registry.fetched].sort(), ["a", "b", "c"]);
      same(
        [files("etl:7"), files("cli:9")],
        [
          ["app = 1", "lib = 1", "log = 1"],
          ["app = 2", "log = 1"],
        ],
      );
      await images.removeImage({ image: "quay.io/etl:7" });
      same(await tags(), ["9: cli:9"]);
    },
  );

  hiddenCase(
    lab,
    "policy",
    { en: "The pull policies apply to other images", zh: "拉取策略同样适用于其他镜像" },
    async (t, same) => {
      const { defaultPullPolicy, ensureImage } = t.student.pull_policy;
      same(
        ["hub.corp:8443/etl", "redis:7", "acme/cli:latest", `redis@${digestOf("7")}`].map((name) =>
          defaultPullPolicy(name),
        ),
        ["Always", "IfNotPresent", "Always", "IfNotPresent"],
      );

      const registry = new SmallRegistry().push("etl:7", "7", "c", "5");
      const { images } = storeOf(t, registry);
      const ensure = (policy: "Always" | "IfNotPresent" | "Never") =>
        ensureImage(images, "quay.io/etl:7", policy).catch(() => "an error");
      const before = [await ensure("Never"), await ensure("IfNotPresent")];
      registry.push("etl:7", "8", "c", "6");
      same(
        [...before, await ensure("IfNotPresent"), await ensure("Always")],
        ["an error", digestOf("7"), digestOf("7"), digestOf("8")],
      );
    },
  );

  hiddenCase(
    lab,
    "bundle",
    { en: "bundleOf combines another image and container", zh: "bundleOf 能组合另一个镜像和容器" },
    (t, same) => {
      const image = {
        Entrypoint: ["java", "-jar"],
        Cmd: ["etl.jar"],
        Env: ["TZ=UTC", "HEAP=2g"],
        WorkingDir: "/opt/etl",
      };
      const { args, env, cwd } = bundle(t, image, {
        args: ["cli.jar"],
        envs: [{ key: "HEAP", value: "6g" }],
      }).config.process;
      same(
        { args, env: [...env].sort(), cwd },
        { args: ["java", "-jar", "cli.jar"], env: ["HEAP=6g", "TZ=UTC"], cwd: "/opt/etl" },
      );
    },
  );

  hiddenCase(
    lab,
    "sandbox",
    { en: "Other pods get one sandbox each", zh: "其他 Pod 同样各得到一个沙箱" },
    async (t, same) => {
      const scene = new NodeScene(t);
      const ids = [await scene.sandbox("ledger", "runsc"), await scene.sandbox("mailer")];
      const repeat = () => scene.runtime.runPodSandbox(sandboxOf("mailer"));
      same(await scene.outcome("RunPodSandbox mailer again", repeat), "ALREADY_EXISTS");
      same(scene.network.given.size, 2);
      for (const id of ids)
        same((await scene.runtime.podSandboxStatus(id)).network.ip, scene.network.given.get(id));
    },
  );

  hiddenCase(
    lab,
    "container",
    {
      en: "Containers with the same name run in different pods",
      zh: "同名的容器可以运行在不同的 Pod 里",
    },
    async (t, same) => {
      const scene = new NodeScene(t);
      const config = { metadata: { name: "db", attempt: 6 } };
      const lasting = await scene.container(await scene.sandbox("ledger"), "stubborn", config);
      const brief = await scene.container(await scene.sandbox("mailer"), "job", config);
      await scene.sim.advance(250);
      same(
        [await scene.state(lasting), await scene.state(brief)],
        ["CONTAINER_RUNNING", "CONTAINER_EXITED 3"],
      );
    },
  );

  hiddenCase(
    lab,
    { stage: "stop", name: "runtime" },
    {
      en: "The runtime runs another pod, and waits as long as it is told to",
      zh: "运行时能运行另一个 Pod，并按指定的时长等待",
    },
    async (t, same) => {
      const scene = new NodeScene(t);
      const pod = await scene.sandbox("ledger");
      const id = await scene.container(pod, "stubborn", { metadata: { name: "db", attempt: 6 } });
      const from = scene.sim.now;
      await scene.call("StopContainer db", () => scene.runtime.stopContainer(id, 7_300));
      same([scene.sim.now - from, await scene.state(id)], [7300, "CONTAINER_EXITED 137"]);
    },
  );

  hiddenCase(
    lab,
    { stage: "runtime", name: "removal" },
    {
      en: "Another pod's container is removed, and its name can be used again",
      zh: "另一个 Pod 的容器删除之后，名称可以再用",
    },
    async (t, same) => {
      const scene = new NodeScene(t);
      const pod = await scene.sandbox("ledger", "runsc");
      const config = { metadata: { name: "db", attempt: 6 } };
      const first = await scene.container(pod, "stubborn", config);
      await scene.call("RemoveContainer db", () => scene.runtime.removeContainer(first));
      const second = await scene.container(pod, "stubborn", config);
      same([scene.runsc.show().length, await scene.state(second)], [1, "CONTAINER_RUNNING"]);
    },
  );
}
