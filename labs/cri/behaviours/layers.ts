import type { FileTree, TarEntry } from "@reconcile/api";
import { layerOf, linesOf } from "../file-lines";
import { outcome } from "./refusal";
import type { Builder, Context } from "./student";

/** Applies the layers, the lowest first, shows the file system in the trace after each, and returns it in lines. */
export function stack(t: Context, ...layers: readonly (readonly string[])[]): string[] {
  const sim = t.sim();
  let tree: FileTree = new Map();
  for (const [i, lines] of layers.entries()) {
    sim.note(`applyLayer: layer ${i + 1}`);
    tree = applied(t, tree, lines);
    const below = layers.slice(0, i + 1).map((layer) => [...layer]);
    sim.state("rootfs", { layers: below, tree: linesOf(tree) });
  }
  return linesOf(tree);
}

/** What applyLayer returns; a failure that says so if that is not a file system, as when a `return` is missing. */
function applied(t: Context, lower: FileTree, lines: readonly string[]): FileTree {
  const tree: unknown = t.student.layers.applyLayer(lower, layerOf(lines));
  if (Object.prototype.toString.call(tree) === "[object Map]") return tree as FileTree;
  return t.fail(
    {
      en: "applyLayer has to return the new file system, a Map",
      zh: "applyLayer 要返回新的文件系统，即一个 Map",
    },
    { actual: tree },
  );
}

/** Each case is a lower layer, the layer on top of it, and the file system that they should give. */
function expectStacks(
  t: Context,
  ...cases: readonly (readonly [string[], string[], string[]])[]
): void {
  for (const [lower, upper, expected] of cases)
    t.expect(stack(t, lower, upper), {
      en: `The file system after applying [${upper.join(", ")}] on top of [${lower.join(", ")}]`,
      zh: `在 [${lower.join(", ")}] 之上应用 [${upper.join(", ")}] 之后的文件系统`,
    }).toEqual(expected);
}

export function layerTests(lab: Builder): void {
  lab.test("layers.adds", { en: "A layer adds its files", zh: "一层把自己的文件加进来" }, (t) => {
    t.expect(stack(t, ["./etc/", "./etc/hosts = local"], ["app = 1"]), {
      en: "The file system after two layers. Archives may write ./etc/ for etc; locate returns the key to use",
      zh: "应用两层之后的文件系统。归档里可能把 etc 写成 ./etc/，用 locate 得到它的键",
    }).toEqual(["app = 1", "etc/", "etc/hosts = local"]);
  });

  lab.test(
    "layers.lower-stays",
    { en: "The layer below stays as it is", zh: "下面的层保持不变" },
    (t) => {
      const lower = applied(t, new Map(), ["app = 1", "old = 1"]);
      t.student.layers.applyLayer(lower, layerOf(["app = 2", "more = 1", ".wh.old"]));
      t.expect(linesOf(lower), {
        en: "The lower file system after another one was made from it. Other images are built on the same layers, so change a copy",
        zh: "在它之上又应用一层之后，下层的文件系统。别的镜像也建立在同样的层上，所以要改的是副本",
      }).toEqual(["app = 1", "old = 1"]);
    },
  );

  lab.test(
    "layers.replaces",
    {
      en: "An entry replaces what is at its path, but two directories are merged",
      zh: "条目替换同一路径上的内容，目录与目录则合并",
    },
    (t) => {
      t.expect(
        stack(t, ["etc/", "etc/hosts = local", "data/", "data/old = 1"], ["etc/", "data = file"]),
        {
          en: "The path etc is a directory in both layers, so its files stay. The path data was a directory and is a file now, so nothing is below it any more",
          zh: "etc 在两层里都是目录，里面的文件保留。data 原来是目录，现在是文件，它下面什么都不剩",
        },
      ).toEqual(["data = file", "etc/", "etc/hosts = local"]);
    },
  );

  lab.test(
    "layers.whiteout",
    { en: "A whiteout removes a file or a directory", zh: "whiteout 删除一个文件或目录" },
    (t) => {
      t.expect(
        stack(
          t,
          ["etc/", "etc/hosts = local", "tmp/", "tmp/a = 1", "tmpfile = 1"],
          ["etc/.wh.hosts", ".wh.tmp"],
        ),
        {
          en: "What is left after whiteouts for etc/hosts and tmp. The whiteouts themselves are never visible",
          zh: "用 whiteout 删除 etc/hosts 和 tmp 之后剩下的文件。whiteout 自己永远不可见",
        },
      ).toEqual(["etc/", "tmpfile = 1"]);
    },
  );

  lab.test(
    "layers.own-files",
    {
      en: "A whiteout does not touch files of its own layer",
      zh: "whiteout 不影响同一层里的文件",
    },
    (t) => {
      t.expect(stack(t, ["app = old"], ["app = new", ".wh.app"]), {
        en: "The layer has a new file app, and after it a whiteout for the old one. A whiteout only applies to lower layers, wherever it appears in the archive",
        zh: "这一层先有新的 app，后有删除旧 app 的 whiteout。无论排在哪里，whiteout 只针对下面的层",
      }).toEqual(["app = new"]);
    },
  );

  lab.test(
    "layers.opaque",
    {
      en: "An opaque whiteout empties a directory",
      zh: "opaque whiteout 清空一个目录",
    },
    (t) => {
      t.expect(
        stack(
          t,
          ["etc/", "etc/a = 1", "etc/conf.d/", "etc/conf.d/b = 1", "app = 1"],
          ["etc/", "etc/new = 1", "etc/.wh..wh..opq"],
        ),
        {
          en: "The layer has .wh..wh..opq in etc. Everything that lower layers had there is gone, and the directory itself stays",
          zh: "etc 里有 .wh..wh..opq：下面各层在其中的一切都消失，目录本身保留",
        },
      ).toEqual(["app = 1", "etc/", "etc/new = 1"]);
    },
  );

  lab.test(
    "layers.links",
    {
      en: "A link is replaced, never written through",
      zh: "链接会被替换，而不是透过它写入",
    },
    (t) => {
      t.expect(stack(t, ["passwd = secret", "log -> passwd"], ["log = hello"]), {
        en: "The path log was a link to passwd, and the next layer has a file called log. If it were written through the link, it would overwrite passwd",
        zh: "log 原是指向 passwd 的链接，下一层里有文件 log。如果透过链接写入，就会覆盖 passwd",
      }).toEqual(["log = hello", "passwd = secret"]);
    },
  );

  lab.test(
    "layers.hard-links",
    { en: "A hard link is a second name for a file", zh: "硬链接是文件的另一个名字" },
    (t) => {
      t.expect(stack(t, ["bin/", "bin/gzip = zip"], ["bin/gunzip => bin/gzip"], ["bin/.wh.gzip"]), {
        en: "The file gunzip is a hard link to gzip, and gzip is removed later. A file exists as long as it has a name",
        zh: "gunzip 是 gzip 的硬链接，之后 gzip 被删除。只要还有名字，文件就还在",
      }).toEqual(["bin/", "bin/gunzip = zip"]);
    },
  );

  lab.test(
    "layers.invalid",
    { en: "A whiteout needs a name", zh: "whiteout 必须带名称" },
    async (t) => {
      const apply = () => t.student.layers.applyLayer(new Map(), layerOf(["etc/", "etc/.wh."]));
      t.expect(await outcome(apply), {
        en: "How applyLayer ends for the entry etc/.wh. A broken archive must not become an image",
        zh: "应用含有 etc/.wh. 的层，applyLayer 的结果。有问题的归档不能变成镜像",
      }).toBe("an error");
    },
  );

  lab.test(
    "layers.types",
    {
      en: "A directory replaces a file or a link, and a link replaces a directory",
      zh: "目录可以替换文件或链接，链接也可以替换目录",
    },
    (t) => {
      expectStacks(
        t,
        [["data = 1"], ["data/", "data/a = 2"], ["data/", "data/a = 2"]],
        [
          ["usr/", "bin -> usr"],
          ["bin/", "bin/sh = 1"],
          ["bin/", "bin/sh = 1", "usr/"],
        ],
        [["bin/", "bin/sh = 1"], ["bin -> usr"], ["bin -> usr"]],
        [["a = 1", "b/", "b/c = 2"], ["b => a"], ["a = 1", "b = 1"]],
        [["a = 1"], ["./", "a = 2", "a = 3"], ["a = 3"]],
      );
    },
  );

  lab.test(
    "layers.attributes",
    {
      en: "Files and directories get the permissions and owner of their entry",
      zh: "文件和目录的权限、属主以条目为准",
    },
    (t) => {
      const layer = (mode: number, uid: number): TarEntry[] => [
        { path: "etc/", type: "dir", mode, uid },
        { path: "app", type: "file", content: "1", mode, uid },
        { path: "copy", type: "hardlink", linkname: "app" },
      ];
      const lower = t.student.layers.applyLayer(new Map(), layer(0o755, 0));
      const upper = t.student.layers.applyLayer(lower, layer(0o700, 1000));
      const attributes = (tree: FileTree, path: string) =>
        `mode ${tree.get(path)?.mode?.toString(8)}, uid ${tree.get(path)?.uid}`;
      for (const path of ["etc", "app", "copy"]) {
        t.expect(attributes(upper, path), {
          en: `A second layer gives the directory etc and the file app new attributes, and copy is a hard link to app. The attributes of ${path}`,
          zh: `第二层给目录 etc 和文件 app 设置了新的属性，copy 是 app 的硬链接。${path} 的属性`,
        }).toBe("mode 700, uid 1000");
        t.expect(attributes(lower, path), {
          en: `applyLayer changed ${path} in the lower file system. Put a new node there instead of changing the old one`,
          zh: `applyLayer 改动了下层文件系统里的 ${path}。应当放入新节点，而不是修改旧节点`,
        }).toBe("mode 755, uid 0");
      }
    },
  );

  lab.test(
    "layers.locate",
    {
      en: "Entries, whiteouts and hard links all find their place with locate",
      zh: "普通条目、whiteout 和硬链接都用 locate 确定位置",
    },
    (t) => {
      const linked = ["bin -> usr", "usr/", "usr/sh = 1"];
      expectStacks(
        t,
        [linked, ["bin/ls = 2"], ["bin -> usr", "usr/", "usr/ls = 2", "usr/sh = 1"]],
        [linked, ["bin/.wh.sh"], ["bin -> usr", "usr/"]],
        [linked, ["./bin/.wh..wh..opq"], ["bin -> usr", "usr/"]],
        [linked, [".wh.bin"], ["usr/", "usr/sh = 1"]],
        [linked, ["ash => ./bin/sh"], ["ash = 1", ...linked]],
      );
    },
  );

  lab.test(
    "layers.whiteout-names",
    { en: "A whiteout removes exactly what it names", zh: "whiteout 只删除它指明的内容" },
    (t) => {
      expectStacks(
        t,
        [["a = 1"], ["my.wh.a = 2", ".what = 3"], [".what = 3", "a = 1", "my.wh.a = 2"]],
        [["a = 1", ".a = 2"], [".wh..a", ".wh.missing"], ["a = 1"]],
        [
          ["etc/", "etc/a = 1", "etc2/", "etc2/a = 2"],
          ["etc/.wh..wh..opq"],
          ["etc/", "etc2/", "etc2/a = 2"],
        ],
        [["a = 1", "etc/", "etc/b = 2"], ["c = 3", ".wh..wh..opq"], ["c = 3"]],
      );
    },
  );

  lab.test(
    "layers.missing-target",
    { en: "A hard link to a missing file is an error", zh: "硬链接指向的文件不存在时报错" },
    (t) => {
      const lower = applied(t, new Map(), ["old = 1"]);
      // The task does not say which kind of error.
      const ending = (lines: readonly string[]) => {
        try {
          t.student.layers.applyLayer(lower, layerOf(lines));
          return "no error";
        } catch {
          return "an error";
        }
      };
      for (const lines of [["copy => missing"], ["copy => old", ".wh.old"]])
        t.expect(ending(lines), {
          en: `applyLayer should throw for [${lines.join(", ")}]: the target of the hard link does not exist`,
          zh: `应用 [${lines.join(", ")}] 时，硬链接的目标不存在，applyLayer 应当抛出错误`,
        }).toBe("an error");
    },
  );
}
