import type { FileNode, FileTree, Random } from "@reconcile/api";
import { linesOf, treeOf } from "../file-lines";
import type { Builder, Context } from "./student";

/** The paths of the layer between two file systems. */
function changed(t: Context, before: readonly string[], after: readonly string[]): string[] {
  const layer = t.student.changes.changesBetween(treeOf(before), treeOf(after));
  const lines = layer.map(({ path }) => path);
  t.sim().state("rootfs", { layers: [[...before], lines], tree: [...after] });
  return lines;
}

export function changeTests(lab: Builder): void {
  const before = ["app = 1", "etc/", "etc/hosts = local"];

  lab.test(
    "changes.added",
    {
      en: "A layer holds what was added or changed, and nothing else",
      zh: "一层只包含新增和改动的内容",
    },
    (t) => {
      t.expect(changed(t, before, ["app = 2", "etc/", "etc/conf.d/", "etc/hosts = local"]), {
        en: "The file app was changed, and the directory etc/conf.d was added. Directories end with a slash, and entries are sorted by path",
        zh: "app 有改动，etc/conf.d 是新增的。目录以斜杠结尾，条目按路径排序",
      }).toEqual(["app", "etc/conf.d/"]);
    },
  );

  lab.test("changes.mode", { en: "New permissions are a change", zh: "权限变了也算改动" }, (t) => {
    const file = (mode: number): FileTree =>
      new Map([["app", { type: "file", content: "1", mode }]]);
    const layer = t.student.changes.changesBetween(file(0o644), file(0o755));
    t.expect(layer, {
      en: "The layer after chmod +x app. It has the whole file again, which is why a chmod can double an image's size",
      zh: "chmod +x app 之后的层。其中又有一份完整的文件，所以一条 chmod 能让镜像大一倍",
    }).toEqual([{ path: "app", type: "file", content: "1", mode: 0o755 }]);
  });

  lab.test(
    "changes.deleted",
    {
      en: "A deleted directory needs one whiteout",
      zh: "删除一个目录只需要一个 whiteout",
    },
    (t) => {
      t.expect(changed(t, before, ["app = 1"]), {
        en: "The directory etc was deleted, with a file in it. A whiteout removes everything below it as well",
        zh: "etc 连同里面的文件被删除。一个 whiteout 会带走它下面的一切",
      }).toEqual([".wh.etc"]);
    },
  );

  lab.test(
    "changes.replaced",
    {
      en: "A directory that became a file needs no whiteouts below it",
      zh: "目录变成文件时，下面不需要 whiteout",
    },
    (t) => {
      t.expect(changed(t, before, ["app = 1", "etc = file"]), {
        en: "The path etc was a directory and is a file now. There is no directory in which a whiteout for etc/hosts could stand",
        zh: "etc 原来是目录，现在是文件。已经没有目录可以放 etc/hosts 的 whiteout 了",
      }).toEqual(["etc"]);
    },
  );

  lab.test(
    "changes.fields",
    { en: "A change in any field counts", zh: "任何字段变了都算改动" },
    (t) => {
      const cases: [FileNode, FileNode][] = [
        [
          { type: "symlink", linkname: "v1" },
          { type: "symlink", linkname: "v2" },
        ],
        [
          { type: "file", content: "1", uid: 0 },
          { type: "file", content: "1", uid: 1000 },
        ],
        [
          { type: "file", content: "1" },
          { type: "file", content: "1", mode: 0o755 },
        ],
        [
          { type: "file", content: "1", mode: 0o755 },
          { type: "file", content: "1" },
        ],
        [
          { type: "file", content: "1" },
          { type: "file", content: "" },
        ],
        [
          { type: "dir", mode: 0o755 },
          { type: "dir", mode: 0o700 },
        ],
        [{ type: "file" }, { type: "dir" }],
      ];
      for (const [old, now] of cases) {
        const layer = t.student.changes.changesBetween(
          new Map([["a", old]]),
          new Map([["a", { ...now }]]),
        );
        const [from, to] = [JSON.stringify(old), JSON.stringify(now)];
        // Fields that are undefined count as absent.
        t.expect<unknown>(JSON.parse(JSON.stringify(layer)), {
          en: `The layer after the path "a" changed from ${from} to ${to}`,
          zh: `路径 a 从 ${from} 变成 ${to} 之后的层`,
        }).toEqual([{ ...now, path: now.type === "dir" ? "a/" : "a" }]);
      }
    },
  );

  lab.test(
    "changes.whiteouts",
    {
      en: "A whiteout is an empty file in the directory of the deleted path",
      zh: "whiteout 是一个空文件，与被删除的路径在同一目录",
    },
    (t) => {
      const kept = ["usr/", "usr/lib/"];
      const lower = treeOf([
        ...kept,
        "usr/lib/a = 1",
        "tmp/",
        "tmp/b/",
        "tmp/b/c = 1",
        "tmp2 = 1",
        "bin/",
        "bin/sh = 1",
      ]);
      const original = linesOf(lower);
      const layer = t.student.changes.changesBetween(lower, treeOf([...kept, "bin -> usr"]));
      t.expect(
        layer.map(
          ({ path, type, content = "" }) => `${path}: ${type}${content && ` with ${content}`}`,
        ),
        {
          en: "The layer after deleting usr/lib/a, the directory tmp and the file tmp2, and replacing the directory bin with a link",
          zh: "删除 usr/lib/a、目录 tmp 和文件 tmp2，并把目录 bin 换成链接之后的层",
        },
      ).toEqual([".wh.tmp: file", ".wh.tmp2: file", "bin: symlink", "usr/lib/.wh.a: file"]);
      t.expect(linesOf(lower), {
        en: "changesBetween must not change the lower file system, which other images share",
        zh: "changesBetween 不能改动下层的文件系统，别的镜像也在用它",
      }).toEqual(original);
    },
  );

  lab.test(
    "changes.sorted",
    { en: "Entries are sorted by their final path", zh: "条目按最终的路径排序" },
    (t) => {
      t.expect(changed(t, ["z = 1"], ["b = 1", "a/", "a/x = 1", "a.txt = 1", "Makefile = 1"]), {
        en: "The order of the entries. Compare with <, after adding the slash of a directory and the prefix of a whiteout",
        zh: "条目的顺序。先给目录加上斜杠、给 whiteout 加上前缀，再用 < 比较",
      }).toEqual([".wh.z", "Makefile", "a.txt", "a/", "a/x", "b"]);
    },
  );

  lab.test(
    "changes.round-trip",
    {
      en: "Applied to the old file system, the layer gives the new one",
      zh: "把这一层应用到旧文件系统，得到新文件系统",
    },
    (t) =>
      t.seeds(4, (seed) => {
        const sim = t.sim({ seed });
        const [lower, upper] = [randomTree(sim.random), randomTree(sim.random)];
        const layer = t.student.changes.changesBetween(lower, upper);
        const applied = linesOf(t.student.layers.applyLayer(lower, layer));
        const lines = [linesOf(lower), layer.map(({ path }) => path)];
        sim.state("rootfs", { layers: lines, tree: applied });
        t.expect(applied, {
          en: `The file system after applying your layer: ${lines[1]!.join(", ")}`,
          zh: `应用你的层之后的文件系统：${lines[1]!.join("、")}`,
        }).toEqual(linesOf(upper));
      }),
  );
}

/** A small file system in which the same names are files, directories or links by chance. */
export function randomTree(random: Random): FileTree {
  const tree: FileTree = new Map();
  const fill = (directory: string, depth: number) => {
    for (const name of ["a", "b", "c"]) {
      const kind = random.int(0, depth > 1 ? 2 : 4);
      const path = directory + name;
      if (kind === 1) tree.set(path, { type: "file", content: random.pick(["1", "2"]) });
      if (kind === 2) tree.set(path, { type: "symlink", linkname: random.pick(["a", "b"]) });
      if (kind < 3) continue;
      tree.set(path, { type: "dir" });
      fill(`${path}/`, depth + 1);
    }
  };
  fill("", 0);
  return tree;
}
