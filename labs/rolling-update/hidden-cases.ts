import { comparedCases, hiddenCase } from "@/labs/world/testing/hidden-case";
import { recreate, set, sizes, template, web } from "./behaviours/scene";
import { started } from "./behaviours/server";
import type { Builder } from "./behaviours/student";
import { expectStep } from "./behaviours/sync";
import * as reference from "./solution";

/** The visible rules of each stage, with other names and numbers. hidden.ts covers the remaining stages. */
export function hiddenCases(lab: Builder): void {
  const compared = comparedCases(lab, reference);

  compared(
    "limits",
    {
      en: "Other settings and sizes give the right limits",
      zh: "换用其他设置和副本数，算出的限额同样正确",
    },
    ({ limits }) =>
      (
        [
          [37, "15%", "35%"],
          [14, 0, "6%"],
          [6, 4, 11],
        ] as const
      ).flatMap(([desired, maxSurge, maxUnavailable]) => [
        limits.resolveFenceposts({ maxSurge, maxUnavailable }, desired),
        limits.limitsOf(web(desired, maxSurge, maxUnavailable)),
      ]),
  );

  compared(
    "revisions",
    {
      en: "Another history is numbered, trimmed and rolled back",
      zh: "换一段历史，编号、清理和回滚同样正确",
    },
    ({ revisions }) => {
      const old = () => [
        set(23, 0, { revision: 44 }),
        set(21, 0, { revision: 47 }),
        set(22, 0, { revision: 31 }),
        set(20, 1, { revision: 18 }),
      ];
      const current = () => set(24, 6, { revision: 48 });
      const deployment = () => web(6, 1, 0, { template: template("v24"), revisionHistoryLimit: 1 });
      return [
        revisions.findNewReplicaSet(deployment(), [...old(), current()])?.metadata?.name,
        revisions.revisionFor(set(25, 0), old()),
        sizes(revisions.expiredReplicaSets(deployment(), old())),
        [0, 31].map(
          (revision) =>
            revisions.rollback(deployment(), [current(), ...old()], revision).spec?.template,
        ),
      ];
    },
  );

  compared(
    "progress",
    {
      en: "Other counts and deadlines are judged correctly",
      zh: "换用其他数量和期限，进度的判断同样正确",
    },
    ({ progress }) => {
      const counts = (
        [
          [17, 17, 17, 17],
          [19, 17, 17, 17],
          [19, 12, 15, 14],
          [19, 12, 16, 14],
        ] as const
      ).map(([replicas, updatedReplicas, readyReplicas, availableReplicas]) => ({
        replicas,
        updatedReplicas,
        readyReplicas,
        availableReplicas,
      }));

      const lastUpdateTime = "2026-03-09T08:00:00Z";
      const timedOut = (seconds: number) =>
        progress.hasTimedOut(
          {
            ...web(17, 1, 0, { progressDeadlineSeconds: 85 }),
            status: {
              conditions: [
                {
                  type: "Progressing",
                  status: "True",
                  reason: "ReplicaSetUpdated",
                  lastUpdateTime,
                },
              ],
            },
          },
          Date.parse(lastUpdateTime) + seconds * 1000,
        );

      return [
        counts.map((one) => progress.isComplete(web(17), one)),
        counts.map((before) => counts.map((after) => progress.hasProgressed(before, after))),
        [85, 86].map(timedOut),
      ];
    },
  );

  hiddenCase(
    lab,
    "sync",
    {
      en: "nextStep picks the action for other Deployments",
      zh: "nextStep 能为其他 Deployment 选出下一步",
    },
    (t) => {
      expectStep(
        t,
        web(17, 3, 2),
        [set(7, 11, { scaledFor: [11, 14] })],
        undefined,
        11,
        "scale v7=17",
      );
      expectStep(t, web(17, 0, 0, recreate), [set(7, 17)], undefined, 17, "roll v7=0");
      expectStep(t, web(17, 3, 2), [set(7, 17)], undefined, 17, "create");
      expectStep(t, web(17, 3, 2), [set(7, 12)], set(8, 5), 12, "roll v7=12 v8=8");
      expectStep(t, web(17, 3, 2), [set(7, 12)], set(8, 8), 12, "roll v7=7 v8=8");
    },
  );

  hiddenCase(
    lab,
    "server",
    {
      en: "The server drains a larger number of requests",
      zh: "请求更多时，服务器同样处理完才退出",
    },
    (t, same) => {
      const { server, calls, finishNext, request } = started(t);
      finishNext();
      for (let i = 0; i < 7; i++) request();
      finishNext();
      finishNext();
      server.onSigterm();
      for (let i = 0; i < 4; i++) finishNext();
      same([server.isReady(), calls.includes("exit")], [false, false]);
      finishNext();
      same(calls.slice(-2), ["respond", "exit"]);
    },
  );
}
