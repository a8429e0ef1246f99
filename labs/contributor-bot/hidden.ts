import { suite } from "@/lib/grader/harness/api";
import { stages } from "./behaviours/stages";
import type { Modules } from "./behaviours/student";
import { ready } from "./behaviours/tide";
import { hiddenCases } from "./hidden-cases";
import { pullRequest, sampleRepo } from "./project";
import * as reference from "./solution";

const sameAsProw = {
  en: "Your result differs from the reference solution's",
  zh: "你的结果与参考实现不一致",
};

/** The hidden tests: random inputs. */
export default suite<Modules>((lab) => {
  lab.group("owners", stages.owners, () => {
    lab.test("hidden.trees", { en: "Random OWNERS trees", zh: "随机生成的 OWNERS 目录树" }, (t) => {
      const { random } = t.sim();
      const some = (items: string[]) => items.filter(() => random.pick([true, false]));
      for (let round = 0; round < 25; round++) {
        const owners = new Map(
          ["", ...some(["a", "a/b", "a/b/c", "ab"])].map((folder) => [
            folder,
            {
              approvers: [random.pick(["x", "Y", "z"])],
              noParentOwners: random.pick([true, false, false]),
            },
          ]),
        );
        const files = some(["f", "ab/f", "a/f", "a/b/f", "a/b/c/d/f"]);
        const users = some(["X", "y"]);
        const expected = reference.owners.unapprovedFolders(owners, files, users);
        t.expect(t.student.owners.unapprovedFolders(owners, files, users), sameAsProw).toEqual(
          expected,
        );
      }
    });
  });

  lab.group("signatures", stages.signatures, () => {
    lab.test(
      "hidden.conversation",
      { en: "A long random conversation", zh: "一段随机生成的长讨论" },
      (t) => {
        const { random } = t.sim();
        const comments = Array.from({ length: 50 }, () => ({
          by: random.pick(["nora", "Ken", "ken", "mei", "stranger"]),
          text:
            random.pick(["", "Hm.\n", "> "]) +
            random.pick(["/lgtm", "/approve", "/hold"]) +
            random.pick(["", " cancel"]),
        }));
        const play = ({ bot }: Modules) => {
          const repo = sampleRepo();
          const pr = pullRequest();
          return comments.map((comment) => {
            bot.handleComment(repo, pr, { ...comment });
            return pr.labels.has("approved");
          });
        };
        const expected = play(reference);
        t.expect(play(t.student), sameAsProw).toEqual(expected);
      },
    );
  });

  lab.group("tide", stages.tide, () => {
    lab.test("hidden.queues", { en: "Random merge queues", zh: "随机生成的合并队列" }, (t) => {
      const { random } = t.sim();
      for (let round = 0; round < 25; round++) {
        const prs = [3, 1, 2].map((number) =>
          ready(number, random.pick(["sig/node", "sig/apps", "needs-rebase"])),
        );
        const runs = ["m1", "m1", "m2", "m2"].map((base) => {
          const { number, head } = random.pick(prs);
          return {
            number,
            base,
            head: random.pick([head, head, "c0"]),
            state: random.pick(["pending", "success", "failure"] as const),
          };
        });
        const expected = reference.tide.nextAction(prs, runs, "m2");
        t.expect(t.student.tide.nextAction(prs, runs, "m2"), sameAsProw).toEqual(expected);
      }
    });
  });

  hiddenCases(lab);
});
