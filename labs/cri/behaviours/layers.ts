import type { FileTree, TarEntry } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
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
  const tree: unknown = t.student.layers.applyLayer(lower, frozen(layerOf(lines)));
  if (Object.prototype.toString.call(tree) === "[object Map]") return tree as FileTree;
  return t.fail(
    {
      en: "applyLayer should return the new file system as a Map",
      zh: "applyLayer 应以 Map 的形式返回新的文件系统",
    },
    { actual: tree },
  );
}

/** Each case is a lower layer, the layer on top of it, and the file system that they should give. */
function expectStacks(
  t: Context,
  ...cases: readonly (readonly [string[], string[], string[]])[]
): void {
  for (const [lower, upper, expected] of cases) {
    t.expect(stack(t, lower, upper), {
      en: `Applying [${upper.join(", ")}] on top of [${lower.join(", ")}] produced the wrong file system`,
      zh: `在 [${lower.join(", ")}] 之上应用 [${upper.join(", ")}]，得到的文件系统不正确`,
    }).toEqual(expected);
  }
}

export function layerTests(lab: Builder): void {
  lab.test("layers.adds", { en: "A layer adds its files", zh: "应用一层会加入其中的文件" }, (t) => {
    t.expect(stack(t, ["./etc/", "./etc/hosts = local"], ["app = 1"]), {
      en: 'The file system should contain the files of both layers. An archive may write the path "etc" as "./etc/", so use locate to get its key in the Map',
      zh: "文件系统应包含两层的文件。归档里可能把 etc 写成 ./etc/，请用 locate 得到对应的键",
    }).toEqual(["app = 1", "etc/", "etc/hosts = local"]);
  });

  lab.test(
    "layers.lower-stays",
    {
      en: "applyLayer does not modify the lower file system",
      zh: "applyLayer 不修改下层的文件系统",
    },
    (t) => {
      const lower = applied(t, new Map(), ["app = 1", "old = 1"]);
      t.student.layers.applyLayer(lower, frozen(layerOf(["app = 2", "more = 1", ".wh.old"])));
      t.expect(linesOf(lower), {
        en: "applyLayer changed the lower file system. Other images share it, so modify a copy",
        zh: "applyLayer 改动了下层的文件系统。其他镜像也在使用它，请修改副本",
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
          en: 'The path "etc" is a directory in both layers, so its files should stay. The path "data" changed from a directory to a file, so its old contents should be gone',
          zh: "etc 在两层里都是目录，其中的文件应保留。data 从目录变成了文件，原来的内容应全部消失",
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
          en: 'The layer has whiteouts for "etc/hosts" and "tmp". Both should be removed, and the whiteouts themselves should not appear as files',
          zh: "这一层有 etc/hosts 和 tmp 的 whiteout。两者都应被删除，whiteout 本身也不应成为文件",
        },
      ).toEqual(["etc/", "tmpfile = 1"]);
    },
  );

  lab.test(
    "layers.own-files",
    {
      en: "A whiteout does not affect files in its own layer",
      zh: "whiteout 不影响同一层里的文件",
    },
    (t) => {
      t.expect(stack(t, ["app = old"], ["app = new", ".wh.app"]), {
        en: 'The layer has a new file "app", followed by a whiteout for "app". The new file should survive, because a whiteout applies only to lower layers',
        zh: "这一层先有新文件 app，后有 app 的 whiteout。新文件应保留，因为 whiteout 只作用于下层",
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
          en: 'The layer has the opaque whiteout .wh..wh..opq in the directory "etc". This should remove everything that lower layers put in "etc", but keep the directory and this layer\'s own files',
          zh: "这一层的 etc 里有 .wh..wh..opq。下层放在 etc 里的内容都应删除，目录本身和本层的文件则应保留",
        },
      ).toEqual(["app = 1", "etc/", "etc/new = 1"]);
    },
  );

  lab.test(
    "layers.links",
    {
      en: "A symlink is replaced, not followed",
      zh: "符号链接会被替换，而不是顺着它写入",
    },
    (t) => {
      t.expect(stack(t, ["passwd = secret", "log -> passwd"], ["log = hello"]), {
        en: 'The path "log" is a symlink to "passwd", and the next layer has a file named "log". The file should replace the symlink, and "passwd" should be unchanged',
        zh: "log 是指向 passwd 的符号链接，而上层里有同名文件 log。该文件应替换链接，passwd 应保持不变",
      }).toEqual(["log = hello", "passwd = secret"]);
    },
  );

  lab.test(
    "layers.hard-links",
    { en: "A hard link is a second name for a file", zh: "硬链接是文件的另一个名字" },
    (t) => {
      t.expect(stack(t, ["bin/", "bin/gzip = zip"], ["bin/gunzip => bin/gzip"], ["bin/.wh.gzip"]), {
        en: 'The path "gunzip" is a hard link to "gzip", and a later layer removes "gzip". The link should still have the file\'s content',
        zh: "gunzip 是 gzip 的硬链接，后面的层删除了 gzip。gunzip 应仍保有文件的内容",
      }).toEqual(["bin/", "bin/gunzip = zip"]);
    },
  );

  lab.test(
    "layers.invalid",
    { en: "A whiteout needs a name", zh: "whiteout 必须带名称" },
    async (t) => {
      const apply = () => t.student.layers.applyLayer(new Map(), layerOf(["etc/", "etc/.wh."]));
      t.expect(await outcome(apply), {
        en: 'applyLayer should throw for the entry "etc/.wh.", which is a whiteout with no name',
        zh: "条目“etc/.wh.”是没有名称的 whiteout，applyLayer 应抛出错误",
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
          en: `A second layer gives the directory "etc" and the file "app" a new mode and owner, and adds "copy" as a hard link to "app". ${path} should have the new attributes`,
          zh: `第二层给目录 etc 和文件 app 设置了新的权限和属主，并添加了 app 的硬链接 copy。${path} 应带有新的属性`,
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
      en: "The paths of entries, whiteouts and hard links are all resolved with locate",
      zh: "普通条目、whiteout 和硬链接的路径都用 locate 解析",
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
    {
      en: "A whiteout removes only the exact path that it names",
      zh: "whiteout 只删除它指明的内容",
    },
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
      for (const lines of [["copy => missing"], ["copy => old", ".wh.old"]]) {
        t.expect(ending(lines), {
          en: `applyLayer should throw for [${lines.join(", ")}]: the target of the hard link does not exist`,
          zh: `应用 [${lines.join(", ")}] 时，硬链接的目标不存在，applyLayer 应当抛出错误`,
        }).toBe("an error");
      }
    },
  );
}
