import { suite } from "@/lib/grader/harness/api";
import type { Random, TarEntry } from "@reconcile/api";
import { layerOf, linesOf } from "./file-lines";
import { NodeScene } from "./behaviours/node-scene";
import { play } from "./behaviours/random-calls";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import * as reference from "./solution";

/** The hidden tests. Titles name behaviours, nothing computed. */
export default suite<Modules>((lab) => {
  lab.group("layers", { en: "Stage 2: layers", zh: "阶段 2：镜像层" }, () => {
    lab.test(
      "hidden.any-layers",
      {
        en: "Random layers produce the same file system as in the reference solution",
        zh: "随机生成的镜像层，合成结果与参考实现一致",
      },
      (t) =>
        t.seeds(8, (seed) => {
          const { random } = t.sim({ seed });
          const layers = Array.from({ length: 4 }, () => randomLayer(random));
          const expected = linesOf(reference.layers.unpack(layers));
          t.expect(linesOf(t.student.layers.unpack(structuredCopy(layers))), {
            en: "Your file system differs from the reference solution's",
            zh: "你得到的文件系统与参考实现不一致",
          }).toEqual(expected);
        }),
    );
  });

  lab.group("runtime", { en: "Stage 10: leave nothing behind", zh: "阶段 10：清理干净" }, () => {
    lab.test(
      "hidden.any-calls",
      {
        en: "Random sequences of calls behave as in the reference solution",
        zh: "随机的调用序列，结果与参考实现一致",
      },
      (t) =>
        t.seeds(4, async (seed) => {
          const expected = await play(new NodeScene({ ...t, student: reference }, { seed }));
          const actual = await play(new NodeScene(t, { seed }));
          t.expect(actual, {
            en: "The results of the calls differ from the reference solution's",
            zh: "各次调用的结果与参考实现不一致",
          }).toEqual(expected);
        }),
    );
  });

  hiddenCases(lab);
});

const structuredCopy = (layers: readonly (readonly TarEntry[])[]): TarEntry[][] =>
  layers.map((layer) => layer.map((entry) => ({ ...entry })));

/** Directories first, so that every entry has a place; whiteouts anywhere. */
function randomLayer(random: Random): TarEntry[] {
  const directories = ["a/", "b/"].filter(() => random.next() < 0.7);
  const lines: string[] = [];
  for (const directory of ["", ...directories]) {
    for (const name of ["x", "y", "z"]) {
      const kind = random.int(0, 5);
      if (kind === 1) lines.push(`${directory}${name} = ${random.int(1, 9)}`);
      if (kind === 2) lines.push(`${directory}.wh.${name}`);
      if (kind === 3) lines.push(`${directory}${name} -> ${random.pick(["x", "/a/y"])}`);
      if (kind === 4 && random.next() < 0.3) lines.push(`${directory}.wh..wh..opq`);
    }
  }
  return layerOf([...directories, ...new Set(lines)]);
}
