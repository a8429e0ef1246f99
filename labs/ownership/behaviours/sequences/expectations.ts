import { newConflict, newForbidden, newNotFound, type Pod } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { isBug } from "../../play/controller-process";
import { uidOf } from "../../starter/objects";
import type { Context } from "../student";

const rules = {
  observed: {
    en: "A key is satisfied once it has observed the creations and the deletions of its latest expect, or after forget.",
    zh: "一个 key 观察到最近一次 expect 要求的全部创建和删除之后，或者调用 forget 之后，才算满足。",
  },
  timeout: {
    en: "A key that still waits for events is satisfied only once more than timeout has passed since its latest expect.",
    zh: "还在等待事件的 key，只有距最近一次 expect 超过 timeout 之后才算满足。",
  },
  requests: {
    en: "changePods sends all deletions with sendAll, and after them the creations with slowStart. Only a deletion that fails with anything but NotFound skips the creations.",
    zh: "changePods 先用 sendAll 发出全部删除，完成后再用 slowStart 创建。只有删除因 NotFound 以外的原因失败，才跳过创建。",
  },
  rejects: {
    en: "changePods rejects if a request failed, except for a deletion that failed with NotFound.",
    zh: "只要有请求失败，changePods 就抛出异常，以 NotFound 失败的删除除外。",
  },
  exact: {
    en: "When changePods has finished, the key waits for exactly the events that are still to come.",
    zh: "changePods 结束时，key 等待的必须恰好是还会到来的那些事件。",
  },
};

const timeout = 300_000;

const uids = ["u1", "u10", "u1-0"];

/** Stage 5: random calls and pauses, for keys and UIDs that are prefixes of each other. */
export function expectationSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    const expectations = new t.student.expectations.Expectations(sim.clock);
    const pending = new Map<string, { creations: number; deletions: string[]; since: number }>();
    const used = run.cycle(["a/web", "a/web-1"], ["db", "a/db"]);

    while (run.next()) {
      const key = run.random.pick(used);
      const uid = run.random.pick(uids);
      const own = pending.get(key);
      const call = run.pick(
        "expect",
        "expect",
        "expect",
        "create",
        "create",
        "create",
        "delete",
        "delete",
        "delete",
        "forget",
        "wait",
        "wait",
      );

      if (call === "expect") {
        const creations = run.pick(0, 1, 1, 2);
        const deletions = uids.filter(() => run.chance(0.3));
        run.note(["expect", key, creations, deletions]);
        expectations.expect(key, creations, [...deletions]);
        pending.set(key, { creations, deletions, since: sim.now });
      } else if (call === "create") {
        run.note(["creationObserved", key]);
        expectations.creationObserved(key);
        if (own) own.creations--;
      } else if (call === "delete") {
        run.note(["deletionObserved", key, uid]);
        expectations.deletionObserved(key, uid);
        if (own) own.deletions = own.deletions.filter((one) => one !== uid);
      } else if (call === "forget") {
        run.note(["forget", key]);
        expectations.forget(key);
        pending.delete(key);
      } else {
        const left = (own?.since ?? sim.now) + timeout - sim.now;
        const ms = Math.max(1, run.pick(100_001, left, left + 1));
        run.note({ en: `${ms} ms pass`, zh: `经过 ${ms} ms` });
        await sim.advance(ms);
      }

      for (const one of used) {
        const { creations = 0, deletions = [], since = 0 } = pending.get(one) ?? {};
        const isWaiting = creations > 0 || deletions.length > 0;
        const isExpired = sim.now - since > timeout;
        run.check(
          isWaiting && (isExpired || call === "wait") ? rules.timeout : rules.observed,
          ["satisfied", one],
          expectations.satisfied(one),
          !isWaiting || isExpired,
        );
      }
    }
  });
}

const outcomeTexts = {
  succeeds: { en: "will succeed", zh: "会成功" },
  "succeeds, event first": {
    en: "will succeed, and its event will arrive before the response",
    zh: "会成功，且事件先于响应到达",
  },
  NotFound: { en: "will fail with NotFound", zh: "会以 NotFound 失败" },
  Conflict: { en: "will fail with Conflict", zh: "会以 Conflict 失败" },
  refused: { en: "will fail with Forbidden", zh: "会以 Forbidden 失败" },
};
type ExpectationOutcome = keyof typeof outcomeTexts;
const resource = { group: "", resource: "pods" };

/** Stage 6: each step is a pod to create or to delete, and what becomes of its request. */
export function changeSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const sim = t.sim();
    const expectations = new t.student.expectations.Expectations(sim.clock);
    const hasExpected = run.chance(0.5);
    const create: Pod[] = [];
    const remove: Pod[] = [];
    const outcomes = new Map<Pod, ExpectationOutcome>();

    for (const count = run.pick(0, 1, 3, 6, 6); outcomes.size < count && run.next();) {
      const isCreation = run.chance(0.55);
      // New pods have neither a name nor a UID yet.
      const pod: Pod = {
        metadata: isCreation
          ? { generateName: "web-" }
          : { name: `p${remove.length}`, uid: `u${remove.length}` },
      };
      const outcome = run.chance(0.3)
        ? run.pick("NotFound", "NotFound", "Conflict", "refused")
        : run.pick("succeeds", "succeeds", "succeeds, event first");
      const call = isCreation ? "client.create(pod)" : `client.delete({ uid: "${uidOf(pod)}" })`;
      const { en, zh } = outcomeTexts[outcome];
      run.note({ en: `\`${call}\` ${en}`, zh: `\`${call}\` ${zh}` });
      (isCreation ? create : remove).push(pod);
      outcomes.set(pod, outcome);
    }

    // With nothing to change, a solution may leave the key's expectations as they are.
    if (hasExpected && outcomes.size > 0) {
      run.note('expect("web", 2, ["old"])');
      expectations.expect("web", 2, ["old"]);
    }

    const start = sim.now;
    const sent: string[] = [];
    const events: { name: string; deliver(): void }[] = [];

    const send =
      (verb: string, pods: readonly Pod[], observe: (pod: Pod) => void) => async (given: Pod) => {
        // A solution may send a copy of the pod.
        const pod =
          verb === "create"
            ? pods[sent.filter((one) => one.includes(verb)).length]
            : pods.find((one) => uidOf(one) === uidOf(given));
        sent.push(`${sim.now - start} ms: ${verb}`);
        const outcome = pod && outcomes.get(pod);
        if (outcome === "succeeds, event first") observe(given);
        await sim.clock.sleep(10);
        if (outcome === "NotFound") throw newNotFound(resource, "pod");
        if (outcome === "Conflict") throw newConflict(resource, "pod", "it has changed");
        if (outcome === "refused") throw newForbidden(resource, "pod", "exceeded quota");
        if (outcome === "succeeds")
          events.push({ name: `${verb} ${uidOf(given)}`.trim(), deliver: () => observe(given) });
      };
    const client = {
      create: send("create", create, () => expectations.creationObserved("web")),
      delete: send("delete", remove, (pod) => expectations.deletionObserved("web", uidOf(pod))),
    };

    const end = await sim.drive(() =>
      t.student.expectations.changePods(expectations, "web", { create, remove }, client).then(
        () => "resolved",
        (error: unknown) => (isBug(error) ? Promise.reject(error) : "rejected"),
      ),
    );

    const fails = (pod: Pod) => !outcomes.get(pod)!.startsWith("succeeds");
    let hasFailed = remove.some((pod) => fails(pod) && outcomes.get(pod) !== "NotFound");
    const expected = remove.map(() => "0 ms: delete");
    for (
      let size = 1, time = remove.length > 0 ? 10 : 0;
      !hasFailed && size <= create.length;
      size *= 2, time += 10
    ) {
      const batch = create.slice(size - 1, 2 * size - 1);
      expected.push(...batch.map(() => `${time} ms: create`));
      hasFailed = batch.some(fails);
    }

    run.check(
      rules.requests,
      { en: "your requests, each of which takes 10 ms", zh: "你的请求，每个耗时 10 ms" },
      sent,
      expected,
    );
    run.check(rules.rejects, "changePods()", end, hasFailed ? "rejected" : "resolved");

    if (run.chance(0.5)) events.reverse();
    for (let i = 0; i <= events.length; i++) {
      const left = events
        .slice(i)
        .map(({ name }) => name)
        .join(", ");
      run.check(
        rules.exact,
        {
          en: `\`satisfied\`, with the events [${left}] still to come`,
          zh: `还会到来的事件是 [${left}] 时的 \`satisfied\``,
        },
        expectations.satisfied("web"),
        i === events.length,
      );
      events[i]?.deliver();
    }
  });
}
