import { ImageRegistry } from "@/labs/world/runtime/image-registry";
import { NodeScene, newerWeb, web, webManifest } from "./node-scene";
import type { Builder } from "./student";

export function imageTests(lab: Builder): void {
  lab.test(
    "images.pull",
    { en: "A pulled image is on the node", zh: "拉取之后，镜像就在节点上" },
    async (t) => {
      const scene = new NodeScene(t);
      const id = await scene.pull("web:1");
      t.expect(id === webManifest.config ? "the digest of the image's configuration" : id, {
        en: "pullImage should return the image's id, which is the digest of its configuration",
        zh: "pullImage 应返回镜像的 id，即镜像配置的摘要",
      }).toBe("the digest of the image's configuration");
      t.expect(await scene.named(), {
        en: "After a pull of web:1, the image's repoTags should contain the full name",
        zh: "拉取 web:1 之后，镜像的 repoTags 中应是完整的名称",
      }).toEqual(["docker.io/library/web:1"]);
    },
  );

  lab.test(
    "images.rootfs",
    { en: "An image's layers are unpacked in order", zh: "镜像的各层按顺序解包" },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.pull("web:1");
      t.expect([...(scene.images.find("web:1")?.rootfs.keys() ?? [])].sort(), {
        en: "The rootfs of web:1 should be the result of applying all its layers in order",
        zh: "web:1 的 rootfs 应是按顺序应用所有层的结果",
      }).toEqual(["bin", "bin/sh", "bin/web", "etc", "etc/os-release"]);
    },
  );

  lab.test(
    "images.names",
    { en: "One image can have several names", zh: "一个镜像可以有多个名称" },
    async (t) => {
      const scene = new NodeScene(t);
      for (const name of ["web:1", "web:stable", "quay.io/team/web:1"]) await scene.pull(name);
      t.expect(await scene.named(), {
        en: "The same image was pulled under three names. The node should have one image, with all three in its repoTags",
        zh: "用三个名称拉取了同一个镜像。节点上应只有一个镜像，repoTags 中包含这三个名称",
      }).toEqual(["docker.io/library/web:1 docker.io/library/web:stable quay.io/team/web:1"]);
    },
  );

  lab.test(
    "images.digest",
    { en: "An image can be found by its digest and its id", zh: "可以按摘要和 id 找到镜像" },
    async (t) => {
      const scene = new NodeScene(t);
      const { digest } = webManifest;
      const id = await scene.pull(`web@${digest}`);
      const status = await scene.call("ImageStatus by id", () =>
        scene.images.imageStatus({ image: id }),
      );
      t.expect(
        { repoTags: status?.repoTags, repoDigests: status?.repoDigests },
        {
          en: "An image was pulled by digest, and then looked up by id. It should have a repoDigests entry and no tags",
          zh: "按摘要拉取镜像后，再按 id 查询。它应有一项 repoDigests，但没有标签",
        },
      ).toEqual({ repoTags: [], repoDigests: [`docker.io/library/web@${digest}`] });
    },
  );

  lab.test(
    "images.shared-layers",
    { en: "A layer is fetched only once", zh: "每一层只下载一次" },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.pull("web:1");
      scene.fetched();
      await scene.pull("web:2");
      t.expect(scene.fetched(), {
        en: 'The image web:1 is on the node, and shares the layer "base" with web:2. Pulling web:2 should fetch only its other layer. Layers fetched',
        zh: "web:1 已在节点上，且与 web:2 共用 base 层。拉取 web:2 时应只下载另一层。实际下载的层",
      }).toEqual(["web-2"]);
      await scene.pull("web:2");
      t.expect(scene.fetched(), {
        en: "Pulling web:2 again should fetch no layers. This is why the policy Always is cheap",
        zh: "再次拉取 web:2 时不应下载任何层。正因如此，Always 策略的开销很小",
      }).toEqual([]);
    },
  );

  lab.test(
    "images.moved-tag",
    {
      en: "A tag that has moved is removed from its old image",
      zh: "标签改指新镜像后，会从旧镜像上移除",
    },
    async (t) => {
      const registry = new ImageRegistry([web]);
      const scene = new NodeScene(t, { registry });
      await scene.pull("web:stable");
      registry.push({ ...newerWeb, refs: ["docker.io/library/web:stable"] });
      await scene.pull("web:stable");
      t.expect(await scene.named(), {
        en: "The tag web:stable was pulled, moved to another image in the registry, and pulled again. The old image should remain, but without the tag. Tags of each image",
        zh: "拉取 web:stable 后，仓库把它改指另一个镜像，随后再次拉取。旧镜像应保留，但不再有这个标签。各镜像的标签",
      }).toEqual(["", "docker.io/library/web:stable"]);
    },
  );

  lab.test(
    "images.together",
    { en: "Two pulls of one image can overlap", zh: "同一个镜像可以同时拉取两次" },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.call("PullImage web:1 and web:stable at once", () =>
        Promise.all(["web:1", "web:stable"].map((image) => scene.images.pullImage({ image }))),
      );
      t.expect(await scene.named(), {
        en: "The same image was pulled under two names at once, so it should have both tags. The slower pull must not overwrite the name that the faster pull added",
        zh: "同时用两个名称拉取同一个镜像，两个标签都应保留。后完成的拉取不能覆盖先完成的那次添加的名称",
      }).toEqual(["docker.io/library/web:1 docker.io/library/web:stable"]);
    },
  );

  lab.test(
    "images.broken-pull",
    { en: "A pull that fails leaves no image", zh: "拉取失败后不留下镜像" },
    async (t) => {
      const scene = new NodeScene(t);
      scene.lost.add("web");
      const first = await scene.outcome("PullImage web:1, and the connection breaks", () =>
        scene.images.pullImage({ image: "web:1" }),
      );
      t.expect(first, {
        en: "A layer cannot be fetched, so pullImage should fail with the registry's error. The kubelet will retry later",
        zh: "有一层下载失败，pullImage 应抛出仓库的错误，kubelet 稍后会重试",
      }).toBe("UNAVAILABLE");
      t.expect(await scene.named(), {
        en: "A failed pull should leave no image on the node. A container started from a partial image would be missing files",
        zh: "拉取失败后，节点上不应留下镜像。从残缺的镜像启动的容器会缺少文件",
      }).toEqual([]);
    },
  );

  lab.test(
    "images.remove",
    { en: "An image is removed with all its names", zh: "删除镜像时，所有名称一起删除" },
    async (t) => {
      const scene = new NodeScene(t);
      for (const name of ["web:1", "web:stable", "web:2"]) await scene.pull(name);
      const remove = () => scene.images.removeImage({ image: "web:1" });
      await scene.call("RemoveImage web:1", remove);
      t.expect(await scene.named(), {
        en: "Removing web:1 should remove the whole image, including its other tag web:stable, because the kubelet removes images to free space. Remaining tags",
        zh: "删除 web:1 时应删除整个镜像，包括它的另一个标签 web:stable，因为 kubelet 删镜像是为了腾出空间。剩余的标签",
      }).toEqual(["docker.io/library/web:2"]);
      t.expect(await scene.outcome("RemoveImage web:1 again", remove), {
        en: "removeImage should succeed if the image is already gone",
        zh: "镜像已不存在时，removeImage 不应报错",
      }).toBe("no error");
      const status = () => scene.images.imageStatus({ image: "web:1" });
      t.expect(await scene.call("ImageStatus web:1", status), {
        en: "web:1 was removed, so imageStatus should return undefined for it",
        zh: "web:1 已被删除，imageStatus 应返回 undefined",
      }).toBe(undefined);
    },
  );
}
