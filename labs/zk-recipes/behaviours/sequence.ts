import type { Builder } from "./student";
import { created, outcome, treeOf } from "./tree";

export function sequenceTests(lab: Builder): void {
  lab.test(
    "sequence.digits",
    {
      en: "A sequential znode's name ends in a ten-digit number",
      zh: "顺序节点的名称后面带 10 位编号",
    },
    (t) => {
      const tree = treeOf(t, "/queue");
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-", "/queue/job-", "/queue/"), {
        en: 'The test created three sequential znodes under /queue, with the prefixes "job-", "job-" and "". They should be numbered from 0. Paths',
        zh: "测试在 /queue 下创建了三个顺序节点，前缀分别是 job-、job- 和空。编号应从 0 开始。得到的路径",
      }).toEqual(["/queue/job-0000000000", "/queue/job-0000000001", "/queue/0000000002"]);
    },
  );

  lab.test(
    "sequence.repeats",
    {
      en: "A sequence number is never reused, even after its znode is deleted",
      zh: "即使节点已删除，编号也不会重复",
    },
    (t) => {
      const tree = treeOf(t, "/queue");
      const [first = ""] = created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-");
      tree.delete(first);
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-"), {
        en: "job-0000000000 was deleted. The next sequential znode should not reuse its number",
        zh: "job-0000000000 已删除，下一个顺序节点不应重用它的编号",
      }).toEqual(["/queue/job-0000000001"]);
    },
  );

  lab.test(
    "sequence.all",
    {
      en: "All children share one counter, whatever their names",
      zh: "所有子节点共用一个计数器，与名称无关",
    },
    (t) => {
      const tree = treeOf(t, "/queue", "/queue/config", "/other");
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/a-", "/queue/b-", "/other/a-"), {
        en: '/queue already had one ordinary child. The test created the sequential znodes "a-" and "b-" under /queue, then "a-" under /other. Each parent should have one counter for all its children. Paths',
        zh: "/queue 已有一个普通子节点。测试在 /queue 下创建顺序节点 a- 和 b-，再在 /other 下创建 a-。每个父节点的所有子节点应共用一个计数器。得到的路径",
      }).toEqual(["/queue/a-0000000001", "/queue/b-0000000002", "/other/a-0000000000"]);
    },
  );

  lab.test(
    "sequence.name",
    {
      en: "The number is part of the name, and has ten digits however large it is",
      zh: "编号是名称的一部分，不论多大都是十位",
    },
    (t) => {
      const tree = treeOf(t, "/queue", "/queue/job");
      t.expect(
        created(tree, "PERSISTENT_SEQUENTIAL", ...Array<string>(10).fill("/queue/job")).at(-1),
        {
          en: "/queue had one ordinary child, so its tenth sequential child should get number 10, padded to ten digits",
          zh: "/queue 已有一个普通子节点，所以第十个顺序节点的编号应是 10，补足十位",
        },
      ).toBe("/queue/job0000000010");
      t.expect(tree.getChildren("/queue"), {
        en: "The children of /queue must include the name with its number",
        zh: "/queue 的子节点里应当有带编号的名称",
      }).toContain("job0000000010");
      tree.create("/queue/job0000000012", "");
      t.expect(
        outcome(t, () => tree.create("/queue/job", "", "PERSISTENT_SEQUENTIAL")),
        {
          en: "The next number is 12, but an ordinary znode named job0000000012 exists. The sequential create should fail",
          zh: "下一个编号是 12，但已有名为 job0000000012 的普通节点，这次创建应当失败",
        },
      ).toBe("NodeExists");
    },
  );

  lab.test(
    "sequence.counted",
    {
      en: "Only successfully created direct children advance the counter",
      zh: "只有确实在这个 znode 下创建的子节点才计数",
    },
    (t) => {
      const tree = treeOf(t, "/queue", "/queue/old");
      tree.delete("/queue/old");
      tree.delete("/queue");
      for (const path of ["/queue", "/queue/a", "/queue/a/deep"]) tree.create(path, "");
      outcome(t, () => tree.create("/queue/a", ""));
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-"), {
        en: "/queue was recreated. Then /queue/a and /queue/a/deep were created, and a second create of /queue/a was rejected. Only /queue/a should count toward the next number",
        zh: "/queue 删除重建之后，创建了 a 和 a/deep，再次创建 a 被拒绝。只有 a 应计入编号",
      }).toEqual(["/queue/job-0000000001"]);
    },
  );

  lab.test(
    "sequence.cversion",
    {
      en: "cversion counts creations and deletions of children",
      zh: "cversion 统计子节点的创建与删除",
    },
    (t) => {
      const tree = treeOf(t, "/queue", "/queue/a", "/queue/b");
      tree.delete("/queue/a");
      tree.setData("/queue/b", "new");
      t.expect(tree.exists("/queue")?.cversion, {
        en: "Two children of /queue were created, one was deleted, and the other's data changed. cversion should be 3",
        zh: "/queue 下创建了两个子节点，删除了一个，修改了另一个的数据。cversion 应是 3",
      }).toBe(3);
    },
  );
}
