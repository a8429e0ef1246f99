import type { Registry } from "@reconcile/api";
import { linesOf } from "../file-lines";
import { outcome } from "./refusal";
import { digestOf, SmallRegistry } from "./small-registry";
import type { Builder, Context } from "./student";

/** The student's images, with names that are relative to `quay.io/`. */
export function storeOf(t: Context, registry: Registry) {
  const images = new t.student.images.Images(registry);
  return {
    images,
    pull: (name: string) => images.pullImage({ image: `quay.io/${name}` }),
    files: (name: string) => linesOf(images.find(`quay.io/${name}`)?.rootfs ?? new Map()),
    /** `1: web:1 web:stable`: the digit of each image's id, and its tags. */
    tags: async () =>
      (await images.listImages())
        .map(({ id, repoTags }) =>
          [`${id.at(-1)}:`, ...[...repoTags].sort()].join(" ").replaceAll("quay.io/", ""),
        )
        .sort(),
  };
}

export function imageStoreTests(lab: Builder): void {
  lab.test(
    "images.find",
    {
      en: "find accepts an id, a tag or a digest, and matches whole names only",
      zh: "find 接受 id、标签或摘要，名称必须完全匹配",
    },
    async (t) => {
      const registry = new SmallRegistry()
        .push("web:10", "1", "a", "d")
        .push("web:latest", "2", "b", "e");
      const { images, pull } = storeOf(t, registry);
      await pull("web:10");
      await pull("web");
      for (const [name, id] of [
        [digestOf("2"), "2"],
        ["2".repeat(64), "2"],
        ["quay.io/web", "2"],
        [`quay.io/web@${digestOf("e")}`, "2"],
        [`quay.io/web:latest@${digestOf("d")}`, "1"],
        [`quay.io/other@${digestOf("d")}`, undefined],
        ["quay.io/web:1", undefined],
        ["web:10", undefined],
        ["3".repeat(64), undefined],
      ] as const) {
        t.expect(images.find(name)?.id, {
          en: `The node has quay.io/web:10 (id 11…, manifest digest dd…) and quay.io/web (id 22…, manifest digest ee…). find("${name}") returned the wrong result`,
          zh: `节点上有 quay.io/web:10（id 为 11…，清单摘要为 dd…）和 quay.io/web（id 为 22…，清单摘要为 ee…）。find("${name}") 的结果不正确`,
        }).toBe(id && digestOf(id));
      }
    },
  );

  lab.test(
    "images.repo-digests",
    {
      en: "Every pull adds the name to repoDigests, without duplicates",
      zh: "每次拉取都记下带摘要的名称，且不重复",
    },
    async (t) => {
      const registry = new SmallRegistry()
        .push("web:1", "1", "a", "d")
        .push("mirror:1", "1", "a", "e");
      const { images, pull } = storeOf(t, registry);
      for (const name of ["web:1", "web:1", `mirror:2@${digestOf("e")}`]) await pull(name);
      const [image] = await images.listImages();
      t.expect(
        { repoTags: image?.repoTags, repoDigests: [...(image?.repoDigests ?? [])].sort() },
        {
          en: "An image was pulled twice as quay.io/web:1, and then as quay.io/mirror:2@sha256:ee…. It should have one tag, and one repoDigests entry for each repository",
          zh: "同一个镜像先以 quay.io/web:1 拉取两次，再以 quay.io/mirror:2@sha256:ee… 拉取。它应只有一个标签，repoDigests 中每个 repository 各有一项",
        },
      ).toEqual({
        repoTags: ["quay.io/web:1"],
        repoDigests: [`quay.io/mirror@${digestOf("e")}`, `quay.io/web@${digestOf("d")}`],
      });
    },
  );

  lab.test(
    "images.content",
    {
      en: "An image has its own configuration and all its layers, in the order of its manifest",
      zh: "镜像有自己的配置，并按清单的顺序包含所有层",
    },
    async (t) => {
      const registry = new SmallRegistry()
        .push("log:1", "1", "c")
        .push("base:1", "2", "a")
        .push("web:1", "3", "ab")
        .push("web:2", "4", "aba");
      const { images, pull, files } = storeOf(t, registry);
      for (const name of ["log:1", "base:1", "web:1", "web:2"]) await pull(name);
      for (const [name, layers, expected] of [
        ["base:1", "a", ["app = 1", "lib = 1"]],
        ["web:1", "a, b", ["app = 2"]],
        ["web:2", "a, b, a", ["app = 1", "lib = 1"]],
      ] as const) {
        t.expect(files(name), {
          en: `Layer "a" writes the files "app" (content 1) and "lib". Layer "b" overwrites "app" (content 2) and deletes "lib". The rootfs is wrong for an image with the layers ${layers}`,
          zh: `a 层写入文件 app（内容为 1）和 lib，b 层把 app 的内容改为 2 并删除 lib。镜像的各层依次是 ${layers}，得到的 rootfs 不正确`,
        }).toEqual([...expected]);
      }
      t.expect(registry.fetched, {
        en: "Four images have the layers (c), (a), (a, b) and (a, b, a). Each layer should be fetched only once, so look for a layer in all images on the node first. Layers fetched",
        zh: "四个镜像的层分别是 (c)、(a)、(a, b)、(a, b, a)。每层应只下载一次，下载前要在节点的所有镜像里查找。实际下载的层",
      }).toEqual(["c", "a", "b"]);
      t.expect(images.find("quay.io/web:1")?.config, {
        en: "An image's config should be the one that registry.config returned for it",
        zh: "镜像的 config 应当是 registry.config 为它返回的内容",
      }).toEqual({ Entrypoint: ["/bin/app-3"] });
    },
  );

  lab.test(
    "images.tag-returns",
    {
      en: "A tag can move to an image that is already on the node",
      zh: "标签可以移到节点上已有的镜像",
    },
    async (t) => {
      const registry = new SmallRegistry()
        .push("web:1", "1", "a", "d")
        .push("web:2", "2", "b", "e");
      const { pull, tags } = storeOf(t, registry);
      await pull("web:1");
      await pull("web:2");
      registry.push("web:stable", "2", "b", "e");
      await pull("web:stable");
      registry.push("web:stable", "1", "a", "d");
      await pull("web:stable");
      t.expect(await tags(), {
        en: "The tag web:stable was pulled, rolled back in the registry from image 2 to image 1, and pulled again. It should now be on image 1 only",
        zh: "拉取 web:stable 后，仓库把这个标签从镜像 2 回滚到了镜像 1，随后再次拉取。这个标签现在应只属于镜像 1",
      }).toEqual(["1: web:1 web:stable", "2: web:2"]);
    },
  );

  lab.test(
    "images.pull-again",
    {
      en: "A removed image can be pulled again, and other images keep their layers",
      zh: "删除的镜像可以重新拉取，其他镜像的层不受影响",
    },
    async (t) => {
      const registry = new SmallRegistry()
        .push("web:1", "1", "ac")
        .push("web:old", "1", "ac")
        .push("base:1", "2", "a");
      const { images, pull, tags } = storeOf(t, registry);
      for (const name of ["web:1", "web:old", "base:1"]) await pull(name);
      await images.removeImage({ image: digestOf("1") });
      t.expect(await tags(), {
        en: "removeImage was called with the id of image 1, so only image 2 should remain",
        zh: "用镜像 1 的 id 调用 removeImage 之后，应只剩镜像 2",
      }).toEqual(["2: base:1"]);
      registry.fetched.length = 0;
      await pull("web:1");
      t.expect(
        {
          images: await tags(),
          "fetched the shared layer": registry.fetched.includes("a"),
          "web:old": images.find("quay.io/web:old")?.id,
        },
        {
          en: "Image 1 had the tags web:1 and web:old, and shared a layer with image 2. It was removed and then pulled as web:1. It should have only that tag, and the shared layer should not be fetched again",
          zh: "镜像 1 原有 web:1 和 web:old 两个标签，并与镜像 2 共用一层。删除后再以 web:1 拉取，它应只有这一个标签，共用的层也不应重新下载",
        },
      ).toEqual({
        images: ["1: web:1", "2: base:1"],
        "fetched the shared layer": false,
        "web:old": undefined,
      });
    },
  );

  lab.test(
    "images.any-failure",
    {
      en: "A failed pull changes nothing, and can be repeated",
      zh: "拉取失败不会造成任何改动，并且可以重试",
    },
    async (t) => {
      await t.failEachCall(async (calls) => {
        const registry = new SmallRegistry().push("web:1", "1", "c");
        const { pull, files, tags } = storeOf(t, calls.wrap("registry", registry));
        const pullUntilDone = async () => {
          const before = await tags();
          const failedBefore = calls.failed;
          if ((await outcome(() => pull("web:1"))) === "no error" || failedBefore) return;
          t.expect(await tags(), {
            en: "The pull of web:1 failed, so the images and their tags should be unchanged",
            zh: "web:1 拉取失败，节点上的镜像及其标签应当保持不变",
          }).toEqual(before);
          t.expect(await outcome(() => pull("web:1")), {
            en: "The next pull of web:1 should succeed",
            zh: "再次拉取 web:1 应当成功",
          }).toBe("no error");
        };
        await pullUntilDone();
        registry.push("web:1", "2", "ab", "e");
        await pullUntilDone();
        t.expect(
          { images: await tags(), files: files("web:1") },
          {
            en: "The tag web:1 moved from image 1 to image 2, and pullImage reported success. The node should have image 2, with all its files",
            zh: "标签 web:1 从镜像 1 移到了镜像 2，pullImage 也已报告成功。节点上应当有完整的镜像 2",
          },
        ).toEqual({ images: ["1:", "2: web:1"], files: ["app = 2"] });
      });
    },
  );
}
