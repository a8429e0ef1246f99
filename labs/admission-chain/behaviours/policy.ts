import { newForbidden, newInternalError } from "@reconcile/api";
import { request, webhook } from "./requests";
import { Scene, outcome } from "./scene";
import type { Builder } from "./student";

const reasons = [
  "failed to call webhook: context deadline exceeded",
  "received invalid webhook response: webhook response was absent",
  "received undecodable patch in webhook response: it is no list",
];

export function policyTests(lab: Builder): void {
  lab.test(
    "policy.failure",
    {
      en: "failurePolicy Ignore applies to failed calls, but not to denials",
      zh: "failurePolicy 的 Ignore 只忽略调用失败，不忽略拒绝",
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

      const failed = (reason = "failed to call webhook: no route to host") =>
        new t.student.webhook_errors.CallingWebhookError("hook.example.com", reason);
      const refused = `500: Internal error occurred: failed calling webhook "hook.example.com": failed to call webhook: no route to host`;
      t.expect(
        {
          unset: await under(failed),
          Fail: await under(failed, "Fail"),
          Ignore: await under(failed, "Ignore"),
        },
        {
          en: "A CallingWebhookError should log one warning, and reject the request unless the policy is Ignore. Result and number of warnings for each policy",
          zh: "遇到 CallingWebhookError 应记录一条警告；除非策略为 Ignore，否则拒绝请求。各策略下的结果和警告条数",
        },
      ).toEqual({ unset: [refused, 1], Fail: [refused, 1], Ignore: ["allowed", 1] });

      const denied = () => newForbidden({ group: "", resource: "pods" }, "web", "no");
      t.expect((await under(denied, "Ignore"))[0], {
        en: "A denial (a StatusError) should reject the request, even with Ignore",
        zh: "即使策略为 Ignore，webhook 的拒绝（StatusError）也应生效",
      }).toBe(`403: pods "web" is forbidden: no`);

      const log = new Scene(t);
      const { underFailurePolicy } = t.student.failure_policy;
      for (const failurePolicy of ["Fail", "Ignore"] as const) {
        const hook = webhook("hook", { failurePolicy });
        let calls = 0;
        t.expect(
          {
            result: await underFailurePolicy(
              hook,
              log.log,
              async () => `result of call ${++calls}`,
            ),
            warnings: log.warnings.length,
          },
          {
            en: `With ${failurePolicy}, a successful call should return its result and log no warning`,
            zh: `策略为 ${failurePolicy} 时，成功的调用应返回其结果，且不记录警告`,
          },
        ).toEqual({ result: "result of call 1", warnings: 0 });

        for (const error of [denied(), newInternalError(failed()), new Error(failed().message)]) {
          const thrown = await underFailurePolicy(hook, log.log, () => Promise.reject(error)).catch(
            (caught: unknown) => caught,
          );
          t.expect(thrown === error, {
            en: `The call throws "${error.message}", which is not a CallingWebhookError. With ${failurePolicy}, the same error should be rethrown`,
            zh: `调用抛出“${error.message}”，它不是 CallingWebhookError。策略为 ${failurePolicy} 时，应原样重新抛出`,
          }).toBe(true);
        }

        t.expect(log.warnings.length, {
          en: `With ${failurePolicy}, an error that is not a CallingWebhookError should log no warning. Number of warnings`,
          zh: `策略为 ${failurePolicy} 时，CallingWebhookError 以外的错误不应记录警告。警告的条数`,
        }).toBe(0);

        calls = 0;
        await underFailurePolicy(hook, log.log, async () => {
          calls += 1;
          throw failed();
        }).catch(() => {});
        t.expect(calls, {
          en: `With ${failurePolicy}, a call that fails should not be repeated. Number of calls`,
          zh: `策略为 ${failurePolicy} 时，失败的调用不应重试。调用的次数`,
        }).toBe(1);

        for (const reason of reasons) {
          log.warnings.length = 0;
          const error = failed(reason);
          const result = await underFailurePolicy(hook, log.log, () => Promise.reject(error)).catch(
            (caught: unknown) => outcome({ error: caught }),
          );
          t.expect(
            { result, warnings: log.warnings.length },
            {
              en: `The call throws a CallingWebhookError with the reason "${reason}". The policy ${failurePolicy} applies to every reason, and each failure logs a warning`,
              zh: `调用抛出原因为“${reason}”的 CallingWebhookError。策略 ${failurePolicy} 对任何原因都适用，且每次失败都记录一条警告`,
            },
          ).toEqual({
            result:
              failurePolicy === "Fail" ? outcome({ error: newInternalError(error) }) : undefined,
            warnings: 1,
          });
        }
        log.warnings.length = 0;
      }
    },
  );
}
