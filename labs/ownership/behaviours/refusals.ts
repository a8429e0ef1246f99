import { StatusError, type KubernetesObject } from "@reconcile/api";
import type { Text } from "@/lib/contract/text";
import { replicaSetKind } from "../play/replica-set-loop";
import { controlledBy } from "./adoption";
import { orphan } from "./scene";
import { endOf, Server } from "./direct-server";
import type { Builder, Context } from "./student";

type Refusal = readonly [code: number, reason: string];

/** A conflict is left out, because the collector may read the object again and retry. */
const refusals: readonly Refusal[] = [
  [403, "Forbidden"],
  [410, "Gone"],
  [422, "Invalid"],
  [504, "Timeout"],
];

/**
 * Fails one request with each error that could be mistaken for NotFound. The call must reject, and
 * change nothing.
 *
 * @param prepare creates the objects, and returns the call
 */
async function expectRejections(
  t: Context,
  request: string,
  rule: Text,
  prepare: (server: Server) => () => Promise<unknown>,
  errors = refusals,
): Promise<void> {
  const server = new Server();
  const call = prepare(server);
  const before = server.store.lines().join("; ");
  for (const [code, reason] of errors) {
    const error = new StatusError({ status: "Failure", code, reason, message: reason });
    server.requests.length = 0;
    server.before = ({ verb, at }) => {
      if (`${verb} ${at}` === request) throw error;
    };
    const end = await endOf(call());
    const story = {
      en: `${request} failed with ${code} ${reason}. ${rule.en}`,
      zh: `${request} 以 ${code} ${reason} 失败。${rule.zh}`,
    };
    t.expect(server.store.lines().join("; "), {
      en: `${story.en}, so nothing should change. The objects on the server`,
      zh: `${story.zh}，所以不应有任何改变。服务端的对象`,
    }).toBe(before);
    t.expect(end, {
      en: `${story.en}, so the call should reject`,
      zh: `${story.zh}，所以这次调用应抛出异常`,
    }).toBe("rejected");
  }
}

const title = { en: "No other error counts as NotFound", zh: "其他错误都不能当作 NotFound" };
const skipsOnlyNotFound = {
  en: "A pod is skipped only after NotFound",
  zh: "只有遇到 NotFound 才能跳过一个 Pod",
};

function graphOf(t: Context, object: KubernetesObject) {
  const graph = new t.student.graph.OwnerGraph();
  graph.set(object);
  return graph;
}

export const refusalTests = {
  background(lab: Builder): void {
    lab.test("background.other-errors", title, (t) =>
      expectRejections(
        t,
        "GET ReplicaSet/web",
        { en: "That does not prove that the owner is gone", zh: "这不能证明属主已消失" },
        ({ store, api }) => {
          const pod = store.create("Pod/a", [store.create("ReplicaSet/web")]);
          return () => t.student.collect.collect(pod, graphOf(t, pod), api);
        },
      ),
    );
  },
  policies(lab: Builder): void {
    lab.test("policies.other-errors", title, (t) =>
      expectRejections(t, "PATCH Pod/a", skipsOnlyNotFound, ({ store, api }) => {
        const pod = store.create("Pod/a", [store.create("ReplicaSet/web")]);
        store.delete("ReplicaSet/web", orphan);
        const owner = store.get("ReplicaSet/web");
        return () => t.student.finalizers.finishOrphaning(owner, graphOf(t, pod), api);
      }),
    );
  },
  adoption(lab: Builder): void {
    lab.test("adoption.other-errors", title, async (t) => {
      for (const isRelease of [false, true]) {
        await expectRejections(
          t,
          "PATCH Pod/a",
          skipsOnlyNotFound,
          ({ store, api }) => {
            const owner = store.create("ReplicaSet/web");
            const pod = store.create("Pod/a", isRelease ? [controlledBy(owner)] : []);
            return () =>
              t.student.claim.claim(
                { owner, kind: replicaSetKind, matches: () => !isRelease },
                [pod],
                api,
              );
          },
          [...refusals, [409, "Conflict"]],
        );
      }
    });
  },
};
