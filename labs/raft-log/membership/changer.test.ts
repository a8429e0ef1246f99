import { expect, it } from "vitest";
import { enterJoint, leaveJoint, nobody, simple, type Membership } from "./changer";

const voters = ["1", "2"].reduce<Membership>(
  (membership, id) => simple(membership, [{ kind: "voter", id }], 1),
  nobody,
);

it("remembers that a joint configuration is to be left automatically, until it is left", () => {
  const changes = [{ kind: "voter", id: "3" }] as const;
  expect(enterJoint(voters, changes, 5).autoLeave).toBe(false);
  const joint = enterJoint(voters, changes, 5, true);
  expect(joint.autoLeave).toBe(true);
  expect(leaveJoint(joint)).toMatchObject({
    autoLeave: false,
    voters: { incoming: new Set(["1", "2", "3"]), outgoing: new Set() },
  });
});

it("makes a voter a learner only when the joint configuration is left, and keeps its progress", () => {
  const joint = enterJoint(voters, [{ kind: "learner", id: "2" }], 5);
  expect([[...joint.learners], [...joint.learnersNext]]).toEqual([[], ["2"]]);
  expect(joint.members.get("2")?.isLearner).toBe(false);
  const left = leaveJoint(joint);
  expect([[...left.learners], [...left.learnersNext]]).toEqual([["2"], []]);
  expect(left.members.get("2")).toEqual({ matchIndex: 0, nextIndex: 1, isLearner: true });
});
