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
        en: "What pullImage returned: the image's id, which is the same on every node",
        zh: "pullImage 的返回值：镜像的 id，在所有节点上都相同",
      }).toBe("the digest of the image's configuration");
      t.expect(await scene.named(), {
        en: "repoTags of all images after pullImage(web:1): the full names",
        zh: "pullImage(web:1) 之后，所有镜像的 repoTags：完整的名称",
      }).toEqual(["docker.io/library/web:1"]);
    },
  );

  lab.test(
    "images.rootfs",
    { en: "Its layers are unpacked in order", zh: "各层按顺序解包" },
    async (t) => {
      const scene = new NodeScene(t);
      await scene.pull("web:1");
      t.expect([...(scene.images.find("web:1")?.rootfs.keys() ?? [])].sort(), {
        en: 'The paths in the rootfs of find("web:1")',
        zh: 'find("web:1") 的 rootfs 中的路径',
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
        en: "repoTags of each image, after the same image was pulled by three names",
        zh: "用三个名称拉取同一个镜像之后的 repoTags，每行一个镜像",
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
          en: "imageStatus by the image's id, after a pull by digest: no tag was used, so it has none",
          zh: "按摘要拉取之后，用 id 查询 imageStatus：没有用过标签，所以没有标签",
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
        en: "Layers fetched for web:2 while web:1 is on the node. Both are built on the layer called base",
        zh: "web:1 已在节点上，再拉取 web:2 时下载的层。两者都建立在 base 层上",
      }).toEqual(["web-2"]);
      await scene.pull("web:2");
      t.expect(scene.fetched(), {
        en: "Layers fetched when web:2 is pulled again. This is why the policy Always costs little",
        zh: "再次拉取 web:2 时下载的层。正因如此，Always 策略的代价很小",
      }).toEqual([]);
    },
  );

  lab.test(
    "images.moved-tag",
    { en: "A tag that has moved leaves its old image", zh: "标签移走之后，旧镜像不再拥有它" },
    async (t) => {
      const registry = new ImageRegistry([web]);
      const scene = new NodeScene(t, { registry });
      await scene.pull("web:stable");
      registry.push({ ...newerWeb, refs: ["docker.io/library/web:stable"] });
      await scene.pull("web:stable");
      t.expect(await scene.named(), {
        en: "repoTags of each image, after web:stable was pulled, moved to another image and pulled again. The old image stays, but without a name",
        zh: "拉取 web:stable，标签移到另一个镜像，再次拉取之后的 repoTags，每行一个镜像。旧镜像还在，但没有名称",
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
        en: "repoTags after two pulls at once. The kubelet pulls for several pods at the same time, and the slower one must not undo the faster one's name",
        zh: "同时拉取两次之后的 repoTags。kubelet 会同时为多个 Pod 拉取镜像，后完成的不能抹掉先完成的名称",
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
        en: "How pullImage ends when a layer cannot be fetched. The kubelet tries again later",
        zh: "有一层下载失败时，pullImage 的结果。kubelet 之后会重试",
      }).toBe("UNAVAILABLE");
      t.expect(await scene.named(), {
        en: "Images on the node after the broken pull. A container started from half an image would miss files",
        zh: "拉取失败之后节点上的镜像。残缺的镜像会被当成完整的",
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
        en: "repoTags after removeImage(web:1). The kubelet removes images to free space, so web:stable must not keep it",
        zh: "removeImage(web:1) 之后的 repoTags。kubelet 删除镜像是为了腾出空间，所以 web:stable 不能把它留住",
      }).toEqual(["docker.io/library/web:2"]);
      t.expect(await scene.outcome("RemoveImage web:1 again", remove), {
        en: "How removeImage ends if the image is gone",
        zh: "镜像已经不在时，removeImage 的结果",
      }).toBe("no error");
    },
  );
}
