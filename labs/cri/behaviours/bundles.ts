import type { ContainerConfig, ImageConfig, UnpackedImage } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { treeOf } from "../file-lines";
import { containerOf } from "./node-scene";
import type { Builder, Context } from "./student";

const imageWith = (config: ImageConfig): UnpackedImage => ({
  id: "sha256:web",
  config,
  rootfs: treeOf(["bin/", "bin/web = serves"]),
});

export const bundle = (t: Context, image: ImageConfig, config: Partial<ContainerConfig> = {}) =>
  t.student.bundle.bundleOf(
    frozen(imageWith(image)),
    containerOf("web", config),
    "/var/run/netns/pod-1",
  );

const changedImage = {
  en: "bundleOf changed the image's Entrypoint or Cmd, which later containers use too. Build process.args as a new array. The arguments of four containers from this image",
  zh: "bundleOf 修改了镜像的 Entrypoint 或 Cmd，而之后的容器还要用它们。请为 process.args 新建一个数组。用这个镜像创建的四个容器的参数",
};

export function bundleTests(lab: Builder): void {
  lab.test(
    "bundle.command",
    {
      en: "The pod's command replaces the image's entrypoint and Cmd",
      zh: "Pod 的 command 代替镜像的 Entrypoint 和 Cmd",
    },
    (t) => {
      const image = { Entrypoint: ["/bin/web"], Cmd: ["--port", "80"] };
      const args = (config: Partial<ContainerConfig>) =>
        bundle(t, image, config).config.process.args.join(" ");
      const before = JSON.stringify(image);
      const results = {
        neither: args({}),
        args: args({ args: ["--help"] }),
        command: args({ command: ["/bin/sh"] }),
        both: args({ command: ["/bin/sh"], args: ["-c", "ls"] }),
      };

      t.expect(
        results,
        JSON.stringify(image) !== before
          ? changedImage
          : {
              en: 'The image has the entrypoint "/bin/web" and the Cmd "--port 80". In process.args, the pod\'s command should replace both, and the pod\'s args should replace only Cmd',
              zh: "镜像的 Entrypoint 是 /bin/web，Cmd 是 --port 80。在 process.args 中，Pod 的 command 应同时替换两者，args 应只替换 Cmd",
            },
      ).toEqual({
        neither: "/bin/web --port 80",
        args: "/bin/web --help",
        command: "/bin/sh",
        both: "/bin/sh -c ls",
      });
    },
  );

  lab.test(
    "bundle.environment",
    {
      en: "The pod's environment variables override the image's",
      zh: "同名的环境变量以 Pod 的为准",
    },
    (t) => {
      const { env, cwd } = bundle(
        t,
        {
          Entrypoint: ["/bin/web"],
          Env: ["PATH=/bin", "OPTS=a=1", "FLAGS=debug=on"],
          WorkingDir: "/srv",
        },
        {
          envs: [
            { key: "PATH", value: "/opt" },
            { key: "OPTS", value: "b=2" },
          ],
        },
      ).config.process;
      t.expect([...env].sort(), {
        en: "process.env should contain each name once, with the pod's value if both set it. Note that a value may contain an equals sign",
        zh: "process.env 中每个名称应只出现一次，重名时取 Pod 的值。注意值里可能含有等号",
      }).toEqual(["FLAGS=debug=on", "OPTS=b=2", "PATH=/opt"]);
      const plain = bundle(t, { Entrypoint: ["/bin/web"] }).config.process.cwd;
      const ofPod = bundle(t, { WorkingDir: "/srv" }, { workingDir: "/tmp" }).config.process.cwd;
      t.expect(
        { "set in the pod": ofPod, "set in the image": cwd, "set in neither": plain },
        {
          en: "process.cwd should be the pod's workingDir, or else the image's WorkingDir, or else \"/\"",
          zh: "process.cwd 应优先取 Pod 的 workingDir，其次是镜像的 WorkingDir，都没有时为 /",
        },
      ).toEqual({ "set in the pod": "/tmp", "set in the image": "/srv", "set in neither": "/" });
    },
  );

  lab.test(
    "bundle.network",
    {
      en: "The container joins its pod's network namespace, and gets its own mount and pid namespaces",
      zh: "容器加入 Pod 的网络命名空间，mount 和 pid 命名空间则各自独立",
    },
    (t) => {
      const { namespaces } = bundle(t, { Entrypoint: ["/bin/web"] }).config.linux;
      const paths = namespaces.map(({ type, path = "new" }) => `${type}: ${path}`);
      t.expect([...paths].sort(), {
        en: "linux.namespaces should join the sandbox's network namespace, and create new mount and pid namespaces. The shared network lets a pod's containers reach each other on localhost",
        zh: "linux.namespaces 应加入沙箱的网络命名空间，并新建 mount 和 pid 命名空间。只有共用网络，同一个 Pod 的容器才能通过 localhost 互访",
      }).toEqual(["mount: new", "network: /var/run/netns/pod-1", "pid: new"]);
    },
  );

  lab.test(
    "bundle.own-files",
    {
      en: "A container's writes do not change its image",
      zh: "容器写入的内容不会改变镜像",
    },
    (t) => {
      const image = frozen(imageWith({ Entrypoint: ["/bin/web"] }));
      const { rootfs } = t.student.bundle.bundleOf(image, containerOf("web"), "");
      rootfs.set("log", { type: "file", content: "hello" });
      rootfs.delete("bin/web");
      t.expect([...image.rootfs.keys()], {
        en: "A container created /log and deleted /bin/web. The image should be unchanged, because other containers start from it too. Paths in the image",
        zh: "容器创建了 /log，并删除了 /bin/web。镜像应保持不变，因为其他容器也要从它启动。镜像中的路径",
      }).toEqual(["bin", "bin/web"]);
    },
  );

  lab.test(
    "bundle.cmd-only",
    { en: "An image without an entrypoint runs its Cmd", zh: "镜像没有 Entrypoint 时执行它的 Cmd" },
    (t) => {
      t.expect(bundle(t, { Cmd: ["/bin/sh"] }).config.process.args, {
        en: 'The image has only Cmd: ["/bin/sh"], so process.args should be that command',
        zh: '镜像只有 Cmd: ["/bin/sh"]，process.args 应当正是这条命令',
      }).toEqual(["/bin/sh"]);
    },
  );

  lab.test(
    "bundle.variables",
    {
      en: "Variables are matched by their whole name, and may be empty",
      zh: "环境变量按完整的名称匹配，值可以为空",
    },
    (t) => {
      const envs = [
        { key: "HOME", value: "/app" },
        { key: "PROXY", value: "" },
        { key: "MODE", value: "prod" },
      ];
      const { env } = bundle(t, { Env: ["HOME_DIR=/home", "PROXY=on", "LANG="] }, { envs }).config
        .process;
      t.expect([...env].sort(), {
        en: "The image sets HOME_DIR=/home, PROXY=on and an empty LANG. The pod sets HOME=/app, MODE=prod and an empty PROXY. In process.env, only PROXY should be overridden",
        zh: "镜像设置了 HOME_DIR=/home、PROXY=on 和空的 LANG，Pod 设置了 HOME=/app、MODE=prod 和空的 PROXY。process.env 中应只有 PROXY 被覆盖",
      }).toEqual(["HOME=/app", "HOME_DIR=/home", "LANG=", "MODE=prod", "PROXY="]);
    },
  );

  lab.test(
    "bundle.image-stays",
    {
      en: "The bundle has the image's files, and the image's configuration is not modified",
      zh: "bundle 包含镜像的文件，镜像的配置保持不变",
    },
    (t) => {
      const config = () => ({ Entrypoint: ["/bin/web"], Cmd: ["-v"], Env: ["MODE=dev"] });
      const image = imageWith(config());
      for (const container of [{ args: ["--help"], envs: [{ key: "MODE", value: "prod" }] }, {}]) {
        const { rootfs } = t.student.bundle.bundleOf(image, containerOf("web", container), "");
        t.expect([...rootfs.keys()].sort(), {
          en: "The bundle's rootfs should contain the same paths as the image",
          zh: "bundle 的 rootfs 应当包含镜像里的各个路径",
        }).toEqual(["bin", "bin/web"]);
        t.expect(image.config, {
          en: "bundleOf changed the image's configuration, which the next container uses too",
          zh: "bundleOf 改动了镜像的配置，而下一个容器也要用它",
        }).toEqual(config());
      }
    },
  );
}
