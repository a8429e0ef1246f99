import type { Builder } from "./student";

const sizes = [1, 2, 3, 4, 5, 6, 7];
const up = (name: string) => ({ name, connected: true });
const down = (name: string) => ({ name, connected: false });

export function quorumTests(lab: Builder): void {
  lab.test(
    "quorum.majority",
    {
      en: "A write needs more than half of all members",
      zh: "写入需要超过半数的成员同意",
    },
    (t) => {
      t.expect(
        sizes.map((size) => t.student.etcd_members.quorum(size)),
        {
          en: "quorum(1) to quorum(7). Two halves of a cluster that is cut in two must never both have a quorum",
          zh: "quorum(1) 到 quorum(7)。集群被隔成两半时，绝不能两边都凑得够",
        },
      ).toEqual([1, 2, 2, 3, 3, 4, 4]);
    },
  );

  lab.test(
    "quorum.tolerance",
    {
      en: "Four members survive no more failures than three",
      zh: "四个成员能承受的故障数，并不比三个多",
    },
    (t) => {
      t.expect(
        sizes.map((size) => t.student.etcd_members.failureTolerance(size)),
        {
          en: "failureTolerance(1) to failureTolerance(7): what may fail so that a quorum is left",
          zh: "failureTolerance(1) 到 failureTolerance(7)：坏掉这么多个，剩下的仍够多数",
        },
      ).toEqual([0, 0, 1, 1, 2, 2, 3]);
    },
  );

  lab.test(
    "quorum.remove",
    {
      en: "A member may go if those that are left still have a quorum",
      zh: "移除一个成员之后，剩下的成员仍要够多数",
    },
    (t) => {
      const { mayRemoveMember } = t.student.etcd_members;
      t.expect(
        {
          "a of a, b, c": mayRemoveMember([up("a"), up("b"), up("c")], "a"),
          "a of a, b, c, while c is down": mayRemoveMember([up("a"), up("b"), down("c")], "a"),
          "c of a, b, c, while c is down": mayRemoveMember([up("a"), up("b"), down("c")], "c"),
          "a of a, b, c, d, while d is down": mayRemoveMember(
            [up("a"), up("b"), up("c"), down("d")],
            "a",
          ),
          "a, the only one": mayRemoveMember([up("a")], "a"),
        },
        {
          en: "Which member is to be removed, and whether it may be. After the removal the cluster is smaller, so its quorum may be smaller, too",
          zh: "要移除的成员，以及是否允许。移除之后集群变小了，多数也可能随之变小",
        },
      ).toEqual({
        "a of a, b, c": true,
        "a of a, b, c, while c is down": false,
        "c of a, b, c, while c is down": true,
        "a of a, b, c, d, while d is down": true,
        "a, the only one": false,
      });
      const members = [up("etcd-10"), down("etcd-1"), up("etcd-11")];
      t.expect(mayRemoveMember(members, "etcd-1"), {
        en: "Whether etcd-1, which is down, may be removed while etcd-10 and etcd-11 are up",
        zh: "etcd-10 和 etcd-11 正常，能否移除连不上的 etcd-1",
      }).toBe(true);
      t.expect(
        members.map(({ name }) => name),
        {
          en: "The caller's list after mayRemoveMember, which must not change it",
          zh: "mayRemoveMember 之后调用方的列表。这个列表不能被修改",
        },
      ).toEqual(["etcd-10", "etcd-1", "etcd-11"]);
      const five = [down("a"), down("b"), up("c"), up("d"), up("e")];
      t.expect(
        { b: mayRemoveMember(five, "b"), e: mayRemoveMember(five, "e") },
        {
          en: "Of the members a to e, a and b are down. Whether b may be removed, and whether e may be",
          zh: "成员 a 到 e 中，a 和 b 连不上。能否移除 b，能否移除 e",
        },
      ).toEqual({ b: true, e: false });
    },
  );

  lab.test(
    "quorum.lost",
    {
      en: "Without a quorum, not even a dead member can be removed",
      zh: "没有多数，连坏掉的成员也移除不了",
    },
    (t) => {
      const { mayRemoveMember } = t.student.etcd_members;
      t.expect(
        {
          "c of a, b, c, while b and c are down": mayRemoveMember(
            [up("a"), down("b"), down("c")],
            "c",
          ),
          "b of a, b, while b is down": mayRemoveMember([up("a"), down("b")], "b"),
        },
        {
          en: "Which member is to be removed, and whether it may be. The list of members is written like everything else: a quorum of the present members has to agree",
          zh: "要移除的成员，以及是否允许。成员列表也要像其他数据一样写入：现有成员的多数必须同意",
        },
      ).toEqual({
        "c of a, b, c, while b and c are down": false,
        "b of a, b, while b is down": false,
      });
    },
  );

  lab.test(
    "quorum.add",
    {
      en: "No member is added while another is down: remove that one first",
      zh: "有成员连不上时不能添加新成员：先移除坏的",
    },
    (t) => {
      const { mayAddMember } = t.student.etcd_members;
      t.expect(
        {
          "three members": mayAddMember([up("a"), up("b"), up("c")]),
          "three members, one of them down": mayAddMember([up("a"), up("b"), down("c")]),
          "the two that are left": mayAddMember([up("a"), up("b")]),
        },
        {
          en: "Whether a member may be added to this cluster. With a fourth member the quorum grows to 3, and at first the new one has no data",
          zh: "能否向这个集群添加成员。加到四个，多数就要 3 个，而新成员一开始没有数据",
        },
      ).toEqual({
        "three members": true,
        "three members, one of them down": false,
        "the two that are left": true,
      });
      t.expect(mayAddMember([down("a"), up("b"), up("c"), up("d"), up("e")]), {
        en: "Whether a member may be added to five, of which the first is down. Four of six would be a quorum, but all must be connected",
        zh: "五个成员中第一个连不上，能否添加成员。六个里有四个也够多数，但规则要求所有成员都连得上",
      }).toBe(false);
      t.expect(mayAddMember([up("a")]), {
        en: "Whether a member may be added to a cluster of one",
        zh: "能否向只有一个成员的集群添加成员",
      }).toBe(true);
    },
  );
}
