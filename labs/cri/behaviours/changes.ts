import type { FileNode, FileTree, Random } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { linesOf, treeOf } from "../file-lines";
import type { Builder, Context } from "./student";

/** The paths of the layer between two file systems. */
export function changed(t: Context, before: readonly string[], after: readonly string[]): string[] {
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
      en: "A layer contains only the added and changed paths",
      zh: "镜像层只包含新增和改动的路径",
    },
    (t) => {
      t.expect(changed(t, before, ["app = 2", "etc/", "etc/conf.d/", "etc/hosts = local"]), {
        en: 'The file "app" was changed, and the directory "etc/conf.d" was added. The layer should list only these two, sorted by path, with a trailing slash on the directory',
        zh: "文件 app 有改动，目录 etc/conf.d 是新增的。镜像层应只包含这两项，按路径排序，目录以斜杠结尾",
      }).toEqual(["app", "etc/conf.d/"]);
    },
  );

  lab.test(
    "changes.mode",
    { en: "A change in permissions counts as a change", zh: "权限变了也算改动" },
    (t) => {
      const file = (mode: number): FileTree =>
        new Map([["app", { type: "file", content: "1", mode }]]);
      const layer = t.student.changes.changesBetween(file(0o644), file(0o755));
      t.expect(layer, {
        en: 'After "chmod +x app", the layer should contain the whole file with its new mode. This is why a chmod can double an image\'s size',
        zh: "执行 chmod +x app 后，镜像层应包含完整的文件和新的权限。这也是一条 chmod 能让镜像大一倍的原因",
      }).toEqual([{ path: "app", type: "file", content: "1", mode: 0o755 }]);
    },
  );

  lab.test(
    "changes.deleted",
    {
      en: "A deleted directory needs one whiteout",
      zh: "删除一个目录只需要一个 whiteout",
    },
    (t) => {
      t.expect(changed(t, before, ["app = 1"]), {
        en: 'The directory "etc" was deleted, along with a file in it. One whiteout should be enough, because it also removes everything below "etc"',
        zh: "目录 etc 连同其中的文件被删除。一个 whiteout 就够了，因为它会连同目录下的内容一起删除",
      }).toEqual([".wh.etc"]);
    },
  );

  lab.test(
    "changes.replaced",
    {
      en: "A directory that became a file needs no whiteouts below it",
      zh: "目录被替换成文件时，其中的路径不需要 whiteout",
    },
    (t) => {
      t.expect(changed(t, before, ["app = 1", "etc = file"]), {
        en: 'The directory "etc" was replaced by a file. The layer should contain only that file, because there is no directory left to hold a whiteout for etc/hosts',
        zh: "目录 etc 被替换成了文件。镜像层应只包含这个文件，因为已经没有目录可以存放 etc/hosts 的 whiteout",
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
        const from = JSON.stringify(old);
        const to = JSON.stringify(now);
        // Fields that are undefined count as absent.
        t.expect<unknown>(JSON.parse(JSON.stringify(layer)), {
          en: `The path "a" changed from ${from} to ${to}, so the layer should contain its new version`,
          zh: `路径 a 从 ${from} 变成了 ${to}，镜像层应包含它的新版本`,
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
          en: 'The paths "usr/lib/a", "tmp" (a directory) and "tmp2" were deleted, and the directory "bin" was replaced by a symlink. Each deleted path should get an empty whiteout file in its parent directory',
          zh: "usr/lib/a、目录 tmp 和文件 tmp2 被删除，目录 bin 被换成了符号链接。每个被删除的路径都应在其所在目录中有一个空的 whiteout 文件",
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
      t.expect(changed(t, ["z = 1"], ["b = 1", "a/", "a/x = 1", "a.txt = 1", "0.conf = 1"]), {
        en: "The entries are in the wrong order. Add each directory's slash and each whiteout's prefix first, and then compare the paths with the < operator",
        zh: "条目的顺序不正确。应先给目录加上斜杠、给 whiteout 加上前缀，再用 < 比较路径",
      }).toEqual([".wh.z", "0.conf", "a.txt", "a/", "a/x", "b"]);
    },
  );

  lab.test(
    "changes.round-trip",
    {
      en: "Applying the layer to the old file system produces the new one",
      zh: "把这一层应用到旧文件系统，得到新文件系统",
    },
    (t) =>
      t.seeds(4, (seed) => {
        const sim = t.sim({ seed });
        const lower = randomTree(sim.random);
        const upper = randomTree(sim.random);
        const layer = frozen(t.student.changes.changesBetween(lower, upper));
        const applied = linesOf(t.student.layers.applyLayer(lower, layer));
        const lines = [linesOf(lower), layer.map(({ path }) => path)];
        sim.state("rootfs", { layers: lines, tree: applied });
        t.expect(applied, {
          en: `Applying your layer to the old file system should produce the new one.\nOld file system: ${lines[0]!.join(", ")}\nYour layer: ${lines[1]!.join(", ")}`,
          zh: `把你生成的层应用到旧文件系统，应得到新文件系统。\n旧文件系统：${lines[0]!.join("、")}\n你生成的层：${lines[1]!.join("、")}`,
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
