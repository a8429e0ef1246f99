import type { ContainerConfig, ImageConfig, UnpackedImage } from "@reconcile/api";
import { treeOf } from "../file-lines";
import { containerOf } from "./node-scene";
import type { Builder, Context } from "./student";

const imageWith = (config: ImageConfig): UnpackedImage => ({
  id: "sha256:web",
  config,
  rootfs: treeOf(["bin/", "bin/web = serves"]),
});

const bundle = (t: Context, image: ImageConfig, config: Partial<ContainerConfig> = {}) =>
  t.student.bundle.bundleOf(imageWith(image), containerOf("web", config), "/var/run/netns/pod-1");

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
      t.expect(
        {
          neither: args({}),
          args: args({ args: ["--help"] }),
          command: args({ command: ["/bin/sh"] }),
          both: args({ command: ["/bin/sh"], args: ["-c", "ls"] }),
        },
        {
          en: "process.args of an image with the entrypoint /bin/web and the Cmd --port 80, by what the pod sets. A command without args does not get the image's: they were meant for another program",
          zh: "镜像的 Entrypoint 是 /bin/web，Cmd 是 --port 80；Pod 设置不同字段时的 process.args。只设置 command 时，不使用镜像的 Cmd：那是给另一个程序的参数",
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
      en: "If both set a variable, the pod's value counts",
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
        en: "process.env. Each name may be there only once, and values may contain an equals sign",
        zh: "process.env。每个名称只能出现一次，值里可以有等号",
      }).toEqual(["FLAGS=debug=on", "OPTS=b=2", "PATH=/opt"]);
      const plain = bundle(t, { Entrypoint: ["/bin/web"] }).config.process.cwd;
      const ofPod = bundle(t, { WorkingDir: "/srv" }, { workingDir: "/tmp" }).config.process.cwd;
      t.expect([ofPod, cwd, plain], {
        en: "process.cwd: the pod's workingDir, else the image's, else the root",
        zh: "process.cwd：Pod 的 workingDir，其次是镜像的，最后是根目录",
      }).toEqual(["/tmp", "/srv", "/"]);
    },
  );

  lab.test(
    "bundle.network",
    {
      en: "The container joins its pod's network, and gets its own mounts and processes",
      zh: "容器加入 Pod 的网络，挂载和进程则是自己的",
    },
    (t) => {
      const { namespaces } = bundle(t, { Entrypoint: ["/bin/web"] }).config.linux;
      const paths = namespaces.map(({ type, path = "new" }) => `${type}: ${path}`);
      t.expect([...paths].sort(), {
        en: "linux.namespaces. The pod's containers reach each other on localhost only if they join the same network",
        zh: "linux.namespaces。只有加入已有的网络，同一个 Pod 的容器才能通过 localhost 互访",
      }).toEqual(["mount: new", "network: /var/run/netns/pod-1", "pid: new"]);
    },
  );

  lab.test(
    "bundle.own-files",
    {
      en: "What a container writes does not change its image",
      zh: "容器写入的内容不会改变镜像",
    },
    (t) => {
      const image = imageWith({ Entrypoint: ["/bin/web"] });
      const { rootfs } = t.student.bundle.bundleOf(image, containerOf("web"), "");
      rootfs.set("log", { type: "file", content: "hello" });
      rootfs.delete("bin/web");
      t.expect([...image.rootfs.keys()], {
        en: "The paths in the image after a container created the file /log and deleted /bin/web. The next container starts from the same image",
        zh: "容器写入 log、删除 bin/web 之后，镜像中的路径。下一个容器也从这个镜像启动",
      }).toEqual(["bin", "bin/web"]);
    },
  );

  lab.test(
    "bundle.cmd-only",
    { en: "An image without an entrypoint runs its Cmd", zh: "镜像没有 Entrypoint 时执行它的 Cmd" },
    (t) => {
      t.expect(bundle(t, { Cmd: ["/bin/sh"] }).config.process.args, {
        en: 'process.args for an image that has only Cmd: ["/bin/sh"]',
        zh: '镜像只有 Cmd: ["/bin/sh"] 时的 process.args',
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
        en: "The image sets HOME_DIR=/home, PROXY=on and an empty LANG. The pod sets HOME=/app, MODE=prod and an empty PROXY. process.env",
        zh: "镜像设置了 HOME_DIR=/home、PROXY=on 和空的 LANG，Pod 设置了 HOME=/app、MODE=prod 和空的 PROXY。此时的 process.env",
      }).toEqual(["HOME=/app", "HOME_DIR=/home", "LANG=", "MODE=prod", "PROXY="]);
    },
  );

  lab.test(
    "bundle.image-stays",
    {
      en: "The bundle has the image's files, and the image's configuration stays as it is",
      zh: "bundle 包含镜像的文件，镜像的配置保持不变",
    },
    (t) => {
      const config = () => ({ Entrypoint: ["/bin/web"], Cmd: ["-v"], Env: ["MODE=dev"] });
      const image = imageWith(config());
      for (const container of [{ args: ["--help"], envs: [{ key: "MODE", value: "prod" }] }, {}]) {
        const { rootfs } = t.student.bundle.bundleOf(image, containerOf("web", container), "");
        t.expect([...rootfs.keys()].sort(), {
          en: "The bundle's rootfs should have the paths of the image",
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
