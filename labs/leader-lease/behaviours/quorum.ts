import { expectEach } from "@/labs/world/testing/expect-each";
import { frozen } from "@/labs/world/testing/given";
import type { Builder } from "./student";

const sizes = [1, 2, 3, 4, 5, 6, 7];
export const up = (name: string) => ({ name, connected: true });
export const down = (name: string) => ({ name, connected: false });

export function quorumTests(lab: Builder): void {
  lab.test(
    "quorum.majority",
    {
      en: "A write needs more than half of all members",
      zh: "写入需要超过半数的成员同意",
    },
    (t) => {
      expectEach(
        t,
        sizes.map((size) => t.student.etcd_members.quorum(size)),
        {
          en: "A quorum should be more than half of the members, so that two sides of a partition cannot both have one",
          zh: "多数派应超过半数，这样网络分区的两侧就不可能同时构成多数派",
        },
        sizes.map((size) => `quorum(${size})`),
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
      expectEach(
        t,
        sizes.map((size) => t.student.etcd_members.failureTolerance(size)),
        {
          en: "failureTolerance should count the members that can fail without losing quorum",
          zh: "failureTolerance 应返回在不失去多数派的前提下最多能容忍几个成员故障",
        },
        sizes.map((size) => `failureTolerance(${size})`),
      ).toEqual([0, 0, 1, 1, 2, 2, 3]);
    },
  );

  lab.test(
    "quorum.remove",
    {
      en: "A member can be removed if the rest still have a quorum",
      zh: "剩余成员仍构成多数派时，才能移除成员",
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
          en: "mayRemoveMember should check the remaining members against the smaller cluster's quorum. Result for each member and cluster",
          zh: "mayRemoveMember 应按缩小后的集群判断剩余成员是否构成多数派。各种情况的结果",
        },
      ).toEqual({
        "a of a, b, c": true,
        "a of a, b, c, while c is down": false,
        "c of a, b, c, while c is down": true,
        "a of a, b, c, d, while d is down": true,
        "a, the only one": false,
      });
      const members = frozen([up("etcd-10"), down("etcd-1"), up("etcd-11")]);
      t.expect(mayRemoveMember(members, "etcd-1"), {
        en: "etcd-1 is down, and etcd-10 and etcd-11 are up. Removing etcd-1 should be allowed",
        zh: "etcd-1 连不上，etcd-10 和 etcd-11 正常，应允许移除 etcd-1",
      }).toBe(true);
      const five = frozen([down("a"), down("b"), up("c"), up("d"), up("e")]);
      t.expect(
        { b: mayRemoveMember(five, "b"), e: mayRemoveMember(five, "e") },
        {
          en: 'The cluster has five members, "a" to "e", and "a" and "b" are down. Removing "b" should be allowed, but removing "e" would lose quorum',
          zh: "成员 a 到 e 中，a 和 b 连不上。应允许移除 b，但移除 e 会失去多数派",
        },
      ).toEqual({ b: true, e: false });
    },
  );

  lab.test(
    "quorum.lost",
    {
      en: "Without a quorum, not even a dead member can be removed",
      zh: "失去多数派后，故障成员也无法移除",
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
          en: "A membership change is a write, so mayRemoveMember should require a quorum of the current members. Result for each member and cluster",
          zh: "成员变更也是写入，所以 mayRemoveMember 应要求现有成员构成多数派。各种情况的结果",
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
      en: "A member cannot be added while another is down",
      zh: "有成员连不上时不能添加新成员，应先移除故障成员",
    },
    (t) => {
      const { mayAddMember } = t.student.etcd_members;
      t.expect(
        {
          "three members": mayAddMember(frozen([up("a"), up("b"), up("c")])),
          "three members, one of them down": mayAddMember(frozen([up("a"), up("b"), down("c")])),
          "the two that are left": mayAddMember([up("a"), up("b")]),
        },
        {
          en: "mayAddMember should require every member to be connected, because adding one can raise the quorum. Result for each cluster",
          zh: "添加成员可能提高多数派的门槛，所以 mayAddMember 应要求所有成员都连得上。各集群的结果",
        },
      ).toEqual({
        "three members": true,
        "three members, one of them down": false,
        "the two that are left": true,
      });
      t.expect(mayAddMember([down("a"), up("b"), up("c"), up("d"), up("e")]), {
        en: "One of five members is down. Adding a member should be refused, even though four of six would be a quorum",
        zh: "五个成员中有一个连不上。即使六个里的四个也够多数，仍不应允许添加成员",
      }).toBe(false);
      t.expect(mayAddMember([up("a")]), {
        en: "Adding a member to a healthy single-member cluster should be allowed",
        zh: "应允许向正常的单成员集群添加成员",
      }).toBe(true);
    },
  );
}
