import { newForbidden } from "@reconcile/api";
import { request, webhook } from "./requests";
import { Scene, outcome } from "./scene";
import type { Builder } from "./student";

export function policyTests(lab: Builder): void {
  lab.test(
    "policy.failure",
    {
      en: "If a call fails, the request is refused unless failurePolicy is Ignore; a denial always refuses it",
      zh: "调用失败就拒绝请求，除非 failurePolicy 为 Ignore；webhook 的拒绝则始终有效",
    },
    async (t) => {
      const under = async (error: () => Error, failurePolicy?: "Fail" | "Ignore") => {
        const scene = new Scene(t);
        const hook = webhook("hook", failurePolicy === undefined ? {} : { failurePolicy });
        const ending = await scene.call("underFailurePolicy", request(), () =>
          t.student.failure_policy.underFailurePolicy(hook, scene.log, async () => {
            throw error();
          }),
        );
        return [outcome(ending), scene.warnings.length];
      };
      const failed = () =>
        new t.student.webhook_errors.CallingWebhookError(
          "hook.example.com",
          "failed to call webhook: no route to host",
        );
      const refused = `500: Internal error occurred: failed calling webhook "hook.example.com": failed to call webhook: no route to host`;
      t.expect([await under(failed), await under(failed, "Fail"), await under(failed, "Ignore")], {
        en: "A CallingWebhookError without a failurePolicy, with Fail, and with Ignore: the result, and the number of warnings in the log",
        zh: "CallingWebhookError；没有 failurePolicy、为 Fail、为 Ignore：结果，以及日志里的警告条数",
      }).toEqual([
        [refused, 1],
        [refused, 1],
        ["allowed", 1],
      ]);
      const denied = () => newForbidden({ group: "", resource: "pods" }, "web", "no");
      t.expect((await under(denied, "Ignore"))[0], {
        en: "A StatusError, which means a denial, with Ignore",
        zh: "StatusError（也就是拒绝），policy 为 Ignore：结果",
      }).toBe(`403: pods "web" is forbidden: no`);
      const log = new Scene(t);
      const { underFailurePolicy } = t.student.failure_policy;
      for (const failurePolicy of ["Fail", "Ignore"] as const) {
        const hook = webhook("hook", { failurePolicy });
        let calls = 0;
        t.expect(
          [
            await underFailurePolicy(hook, log.log, async () => `result of call ${++calls}`),
            log.warnings.length,
          ],
          {
            en: `A call that succeeds, with ${failurePolicy}: the result, and the number of warnings in the log`,
            zh: `调用成功，策略为 ${failurePolicy}：返回值，以及日志里警告的条数`,
          },
        ).toEqual(["result of call 1", 0]);
        for (const error of [denied(), new Error("a bug in the API server")]) {
          const thrown = await underFailurePolicy(hook, log.log, () => Promise.reject(error)).catch(
            (caught: unknown) => caught,
          );
          t.expect(thrown === error, {
            en: `The call throws "${error.message}", which is no CallingWebhookError. With ${failurePolicy}, is that same error rethrown?`,
            zh: `调用抛出“${error.message}”，它不是 CallingWebhookError。策略为 ${failurePolicy} 时，是否原样重新抛出？`,
          }).toBe(true);
        }
        log.warnings.length = 0;
      }
      t.expect(
        await underFailurePolicy(webhook("hook", { failurePolicy: "Ignore" }), log.log, () =>
          Promise.reject(failed()),
        ),
        {
          en: "The return value for a failed call with Ignore",
          zh: "调用失败且策略为 Ignore 时的返回值",
        },
      ).toBe(undefined);
    },
  );
}
