import type { Builder } from "./student";
import { created, outcome, treeOf } from "./tree";

export function sequenceTests(lab: Builder): void {
  lab.test(
    "sequence.digits",
    {
      en: "A sequential znode gets a number of ten digits behind its name",
      zh: "顺序节点的名称后面带 10 位编号",
    },
    (t) => {
      const tree = treeOf(t, "/queue");
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-", "/queue/job-", "/queue/"), {
        en: "Three sequential znodes below /queue: job-, job-, and one without a name",
        zh: "在 /queue 下创建三个顺序节点：job-、job-，以及一个没有名称的",
      }).toEqual(["/queue/job-0000000000", "/queue/job-0000000001", "/queue/0000000002"]);
    },
  );

  lab.test(
    "sequence.repeats",
    {
      en: "A number never comes back, even if its znode was deleted",
      zh: "即使节点已删除，编号也不会重复",
    },
    (t) => {
      const tree = treeOf(t, "/queue");
      const [first = ""] = created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-");
      tree.delete(first);
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-"), {
        en: "The znode that is created after job-0000000000 was deleted",
        zh: "删除 job-0000000000 之后，新创建的节点",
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
        en: "/queue has the ordinary child config. Sequential znodes: a- and b- below /queue, then a- below /other",
        zh: "/queue 已有普通子节点 config。依次创建顺序节点：/queue 下的 a- 和 b-，/other 下的 a-",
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
          en: "/queue has the ordinary child job. The tenth sequential znode that is created as /queue/job",
          zh: "/queue 下已有普通节点 job。以 /queue/job 创建的第十个顺序节点",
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
          en: "The next number is 12, but an ordinary znode job0000000012 exists. The outcome of the next sequential create",
          zh: "下一个编号是 12，但已有名为 job0000000012 的普通节点。再创建顺序节点的结果",
        },
      ).toBe("NodeExists");
    },
  );

  lab.test(
    "sequence.counted",
    {
      en: "Only children that were really created below this very znode count",
      zh: "只有确实在这个 znode 下创建的子节点才计数",
    },
    (t) => {
      const tree = treeOf(t, "/queue", "/queue/old");
      tree.delete("/queue/old");
      tree.delete("/queue");
      for (const path of ["/queue", "/queue/a", "/queue/a/deep"]) tree.create(path, "");
      outcome(t, () => tree.create("/queue/a", ""));
      t.expect(created(tree, "PERSISTENT_SEQUENTIAL", "/queue/job-"), {
        en: "/queue was deleted and created again. Then a and a/deep were created below it, and a second create of a was refused. The next sequential znode",
        zh: "/queue 删除后重新创建，随后在它下面创建了 a 和 a/deep，再次创建 a 被拒绝。下一个顺序节点",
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
        en: "cversion of /queue after two children were created, one was deleted, and the other got new data",
        zh: "创建两个子节点、删除其中一个、修改另一个的数据之后，/queue 的 cversion",
      }).toBe(3);
    },
  );
}
