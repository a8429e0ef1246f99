import { suite } from "@/lib/grader/harness/api";
import type { FlowSchema, PolicyRulesWithSubjects, Random, UserInfo } from "@reconcile/api";
import { anything, everyone, infoOf, schemaOf } from "./behaviours/schemas";
import { elephantAndMice } from "./behaviours/fair";
import { QueueScene } from "./behaviours/queue-scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import type { Claim } from "./solution/borrowing";
import * as reference from "./solution";

const users: readonly UserInfo[] = [
  { username: "alice", groups: ["dev", "system:authenticated"] },
  { username: "system:serviceaccount:shop:robot", groups: ["system:serviceaccounts"] },
  { username: "system:node:n1", groups: ["system:nodes", "system:authenticated"] },
];

const requests = [
  "GET /api/v1/namespaces/shop/pods",
  "GET /api/v1/pods",
  "PUT /api/v1/nodes/n1/status",
  "DELETE /apis/apps/v1/namespaces/bank/deployments/web",
  "GET /healthz/etcd",
  "GET /version",
];

function randomRule(random: Random): PolicyRulesWithSubjects {
  const star = <T>(...values: T[]) => random.pick(values);
  return {
    subjects: [
      random.pick([
        ...everyone,
        { kind: "User" as const, user: { name: star("*", "alice", "bob") } },
        { kind: "Group" as const, group: { name: star("dev", "system:nodes") } },
        {
          kind: "ServiceAccount" as const,
          serviceAccount: { namespace: star("shop", "bank"), name: star("*", "robot") },
        },
      ]),
    ],
    ...random.pick<Omit<PolicyRulesWithSubjects, "subjects">>([
      anything,
      {
        nonResourceRules: [
          { verbs: ["get"], nonResourceURLs: [star("/healthz", "/healthz/*", "*")] },
        ],
      },
      {
        resourceRules: [
          {
            verbs: [star("*", "list", "update")],
            apiGroups: [star("*", "", "apps")],
            resources: star(["*"], ["pods", "nodes/status"], ["nodes"]),
            namespaces: [star("*", "shop")],
            clusterScope: random.int(0, 1) === 0,
          },
        ],
      },
    ]),
  };
}

/** The hidden tests. The reference is asked first: a student's code may change what it is handed. */
export default suite<Modules>((lab) => {
  lab.group("classify", { en: "Stage 1: classifying requests", zh: "阶段 1：给请求分类" }, () => {
    lab.test(
      "hidden.any-schema",
      {
        en: "Random requests and schemas are classified correctly",
        zh: "随机的请求和 schema 都能正确分类",
      },
      (t) =>
        t.seeds(4, () => {
          const { random } = t.sim();
          for (let i = 0; i < 20; i++) {
            const schemas: FlowSchema[] = Array.from({ length: 5 }, (_, at) =>
              schemaOf(`s${at}`, random.pick([1, 500, 500, 2000, undefined]), [
                randomRule(random),
                randomRule(random),
              ]),
            );
            for (const request of requests) {
              for (const user of users) {
                const nameOf = (schema: FlowSchema | undefined) => schema?.metadata?.name;
                const expected = nameOf(
                  reference.classify.classify(schemas, infoOf(request), user),
                );
                t.expect(nameOf(t.student.classify.classify(schemas, infoOf(request), user)), {
                  en: `classify chose the wrong schema for ${request}`,
                  zh: `classify 为 ${request} 选择的 schema 不对`,
                }).toBe(expected);
              }
            }
          }
        }),
    );
  });

  lab.group("fair", { en: "Stage 4: fair queuing", zh: "阶段 4：公平排队" }, () => {
    lab.test(
      "hidden.more-elephants",
      {
        en: "Light flows never wait long in more random scenarios",
        zh: "更多随机场景下，小流量的流仍不会久等",
      },
      (t) => t.seeds(2, (seed) => elephantAndMice(new QueueScene(t, { seats: 3, seed }), t)),
    );
  });

  lab.group("borrow", { en: "Stage 6: borrowing seats", zh: "阶段 6：借用席位" }, () => {
    lab.test(
      "hidden.any-claims",
      {
        en: "Random claims are allocated as in the reference solution",
        zh: "随机申请的分配结果与参考实现一致",
      },
      (t) =>
        t.seeds(4, () => {
          const { random } = t.sim();
          for (let i = 0; i < 40; i++) {
            const claims: Claim[] = Array.from({ length: random.int(1, 6) }, () => {
              const lower = random.int(0, 20);
              return {
                lower,
                target: lower + random.int(0, 50),
                upper: lower + random.int(0, 100),
              };
            });
            const total = random.int(0, 250);
            const expected = reference.borrowing.allocate(total, claims);
            const actual = t.student.borrowing.allocate(total, claims);
            const isClose =
              expected === undefined || actual === undefined
                ? expected === actual
                : actual.length === expected.length &&
                  actual.every((seats, at) => Math.abs(seats - expected[at]!) < 0.01);
            t.expect(isClose, {
              en: "For random claims, allocate should agree with the reference solution",
              zh: "对随机的申请，allocate 的结果应与参考实现一致",
            }).toBe(true);
          }
        }),
    );
  });

  hiddenCases(lab);
});
