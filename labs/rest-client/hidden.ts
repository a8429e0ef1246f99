import { suite } from "@/lib/grader/harness/api";
import type { WatchEvent } from "@reconcile/api";
import { unlimited } from "./behaviours/requests";
import { Scene, json, shown, streamOf } from "./behaviours/scene";
import type { Modules } from "./behaviours/student";
import { hiddenCases } from "./hidden-cases";
import { RESTClient } from "./solution/rest_client";

/** The hidden tests: random requests, answers and chunks, compared with the reference. */
export default suite<Modules>((lab) => {
  lab.group("address", { en: "Stage 1: the path", zh: "阶段 1：请求路径" }, () => {
    lab.test(
      "hidden.any-request",
      {
        en: "Random requests get the same path as in the reference solution",
        zh: "随机请求的路径与参考实现一致",
      },
      (t) =>
        t.seeds(6, (seed) => {
          const { sim, config } = new Scene(t, () => json({}));
          const { random } = sim;
          const [group, version] = random.pick([
            ["", "v1"],
            ["apps", "v1"],
            ["example.com", "v1beta2"],
          ] as const);
          // Parts that may be set once are set once: what url() says of a request with a mistake in it is nobody's business.
          const calls = Array.from({ length: 6 }, () => random.int(0, 7)).filter(
            (call, i, all) => call > 3 || all.indexOf(call) === i,
          );
          // The reference goes first: a student's code may change what it is handed.
          const made = [RESTClient, t.student.rest_client.RESTClient].map((Client) => {
            let request = new Client(config, group, version).get();
            for (const [i, call] of calls.entries()) {
              if (call === 0) {
                request = request.namespace(
                  ["default", "", "kube-system"][(seed + i) % 3] as string,
                );
              } else if (call === 1) {
                request = request.resource("Pods");
              } else if (call === 2) {
                request = request.name(["web", "a.b-c", "node-17"][(seed + i) % 3] as string);
              } else if (call === 3) {
                request = request.subResource("status");
              } else if (call === 4) {
                request = request.suffix("a/b", "c");
              } else if (call === 5) {
                request = request.param(`p${(seed + i) % 3}`, `=&+ %"é${i}`);
              } else {
                request = request.versionedParams({
                  limit: i,
                  watch: i % 2 === 0,
                  labelSelector: i % 3 === 0 ? "" : "a!=b",
                  dryRun: ["All", "x"],
                });
              }
            }
            return request.url();
          });
          t.expect(made[1], {
            en: "The path of a random request differs from the reference solution's",
            zh: "随机请求的路径与参考实现不一致",
          }).toBe(made[0]);
        }),
    );
  });

  lab.group("send", { en: "Stage 2: sending and retrying", zh: "阶段 2：发送与重试" }, () => {
    lab.test(
      "hidden.any-answers",
      {
        en: "Random server responses lead to the same retries and results as in the reference solution",
        zh: "随机响应下，重试过程和结果与参考实现一致",
      },
      (t) =>
        t.seeds(6, async () => {
          const { random } = t.sim();
          const plan = Array.from(
            { length: 8 },
            () =>
              [
                random.pick([200, 404, 409, 429, 429, 500, 503, 0]),
                random.pick(["", "1", "3", "soon"]),
              ] as const,
          );
          const verb = random.pick(["get", "put"] as const);
          const run = async (Client: typeof RESTClient) => {
            const scene = new Scene(
              t,
              (_, n) => {
                const [status, wait] = plan[n] ?? [200, ""];
                if (status === 0) throw new Error("reset");
                return {
                  status,
                  headers: {
                    "content-type": "text/plain",
                    ...(wait ? { "retry-after": wait } : {}),
                  },
                  body: status === 200 ? "{}" : "x",
                };
              },
              unlimited,
            );
            const ending = await scene.call("do()", () =>
              new Client(scene.config, "", "v1")
                [verb]()
                .namespace("d")
                .resource("pods")
                .name("web")
                .maxRetries(5)
                .do(),
            );
            return [
              scene.times,
              "value" in ending
                ? ending.value
                : String(shown(ending)).replace(/^.*reset.*$/, "reset"),
            ];
          };
          const expected = await run(RESTClient);
          t.expect(await run(t.student.rest_client.RESTClient as typeof RESTClient), {
            en: "For random responses, the request times or the result differ from the reference solution's",
            zh: "随机响应下，请求的时刻或结果与参考实现不一致",
          }).toEqual(expected);
        }),
    );
  });

  lab.group("watch", { en: "Stage 4: the watch stream", zh: "阶段 4：事件流" }, () => {
    lab.test(
      "hidden.any-chunks",
      {
        en: "The events are the same however the stream is split into chunks",
        zh: "无论事件流怎样切分，事件都不变",
      },
      (t) =>
        t.seeds(6, async () => {
          const scene = new Scene(t, () => json({}));
          const { random } = scene.sim;
          const names = Array.from({ length: 12 }, (_, i) => `pod-${i}\n"é"`);
          const text = names
            .map(
              (name) =>
                `${JSON.stringify({ type: "ADDED", object: { metadata: { name } } })}\n${random.pick(["", "\n"])}`,
            )
            .join("");
          const chunks: string[] = [];
          for (let at = 0; at < text.length;) {
            const size = random.int(0, 90);
            chunks.push(text.slice(at, at + size));
            at += size;
          }
          const got: string[] = [];
          await scene.call("next() until the end", async () => {
            const watch = new t.student.stream_watcher.StreamWatcher<{
              metadata: { name: string };
            }>(streamOf(chunks));
            for (let event = await watch.next(); event !== undefined; event = await watch.next())
              got.push(nameOf(event));
          });
          t.expect(got, {
            en: "A stream split into random chunks should produce every event, in order. Object names",
            zh: "事件流被随机切分后，仍应按顺序产生所有事件。各对象的名称",
          }).toEqual(names);
        }),
    );
  });

  hiddenCases(lab);
});

function nameOf(event: WatchEvent<{ metadata: { name: string } }>): string {
  return event.type === "ERROR" ? "error" : event.object.metadata.name;
}
