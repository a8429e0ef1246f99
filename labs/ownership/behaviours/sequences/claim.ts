import type { KubernetesObject, OwnerReference } from "@reconcile/api";
import { sequences, type SequencePlan } from "@/labs/world/testing/sequences";
import { isBug } from "../../play/controller-process";
import { replicaSetKind } from "../../play/replica-set-loop";
import { addressOf, referenceTo } from "../../play/store";
import { referencesOf, uidOf, versionOf } from "../../starter/objects";
import { controlledBy } from "../adoption";
import { held } from "../scene";
import type { Context } from "../student";
import { Server, showReferences } from "../direct-server";

const rules = {
  keep: {
    en: "A matching candidate whose controller has the owner's UID is returned unchanged, even if it is terminating.",
    zh: "控制者是属主的 UID 且匹配的候选对象，应原样返回，即使它正在删除。",
  },
  release: {
    en: "A candidate that the owner controls, but that doesn't match, loses that reference and keeps the others.",
    zh: "属主控制着但不再匹配的候选对象，应去掉这条引用，保留其他引用。",
  },
  adopt: {
    en: "A matching candidate without a controller is adopted, and its patched version is returned. The new reference replaces any earlier one to this owner, and the others stay.",
    zh: "没有控制者且匹配的候选对象应被收养，并返回 patch 之后的版本。新引用取代此前指向该属主的引用，其他引用保留。",
  },
  ignore: {
    en: "Any other candidate is ignored, and a terminating owner neither adopts nor releases.",
    zh: "其他候选对象一律忽略；正在删除的属主既不收养也不释放。",
  },
  gone: {
    en: "A candidate whose patch fails with NotFound is skipped.",
    zh: "patch 以 NotFound 失败的候选对象直接跳过。",
  },
  rejects: {
    en: "claim rejects if, and only if, a request fails with anything but a candidate's NotFound, or the owner that would adopt is deleted on the server.",
    zh: "当且仅当请求因候选对象的 NotFound 以外的原因失败，或要收养的属主在服务端已被删除时，claim 才抛出异常。",
  },
  requests: {
    en: "claim reads the owner at most once, and sends no request with nothing to adopt or release.",
    zh: "claim 最多读一次属主；没有需要收养或释放的对象时，不发任何请求。",
  },
};

const at = "ReplicaSet/web";
const terminating = { ...held, deletionTimestamp: "2026-01-01T00:00:00Z" };
const matches = ({ metadata }: KubernetesObject) => metadata?.labels?.app === "web";

interface Candidate {
  readonly cached: KubernetesObject;
  readonly action: "keep" | "release" | "adopt" | "ignore";
  readonly others: readonly OwnerReference[];
  readonly fate: "unchanged" | "gone" | "changed";
}

/** Stage 4: each step adds a candidate, which the cache may show out of date. */
export function claimSequences(t: Context, plan: SequencePlan): Promise<void> {
  return sequences(t, plan, async (run) => {
    const server = new Server();
    const { store } = server;
    const state = run.cycle(
      "unchanged",
      "changed",
      "changed",
      "changed",
      "terminating in the cache",
      "deleted on the server",
    );
    const owner = store.create(at, [], state === "terminating in the cache" ? terminating : held);
    run.noteValue("owner", { uid: uidOf(owner), state });
    const namesake = { ...referenceTo(owner), uid: `${uidOf(owner)}0` };

    const candidates: Candidate[] = [];

    while (run.next()) {
      const controller = run.pick("own", "own", "own", "other", "none", "none", "none");
      const others =
        controller === "other"
          ? [{ ...namesake, controller: true }]
          : run.pick([], [namesake], [{ ...namesake, kind: "Job", controller: false }]);
      const own =
        controller === "own"
          ? [controlledBy(owner)]
          : run.pick([], [], [referenceTo(owner, { controller: false })]);
      const isMatch = run.chance(controller === "own" ? 0.35 : 0.8);
      const isLeaving = run.chance(0.3);
      const references = run.chance(0.5) ? [...own, ...others] : [...others, ...own];

      const cached = store.create(`Pod/p${candidates.length}`, references, {
        labels: { app: isMatch ? "web" : "debug" },
        ...(isLeaving && terminating),
      });

      let action: Candidate["action"] = "ignore";
      if (controller === "own" && isMatch) action = "keep";
      else if (state !== "terminating in the cache" && controller === "own") action = "release";
      else if (
        state !== "terminating in the cache" &&
        controller === "none" &&
        isMatch &&
        !isLeaving
      )
        action = "adopt";

      const isWritten = action === "adopt" || action === "release";
      const fate =
        isWritten && !isLeaving && run.chance(0.3) ? run.pick("gone", "changed") : "unchanged";
      run.noteValue(addressOf(cached), {
        matches: isMatch,
        terminating: isLeaving || undefined,
        ownerReferences: references.map(({ kind, uid, controller: flag }) => ({
          kind,
          uid,
          controller: flag,
        })),
        onServer: fate,
      });

      if (fate === "gone") store.delete(addressOf(cached));
      if (fate === "changed") store.patch(addressOf(cached), { annotations: { checked: "true" } });
      candidates.push({ cached, action, others: [...others], fate });
    }

    const adopts = candidates.some(({ action }) => action === "adopt");
    // Whether an owner that only releases is read first is left open.
    const isDeleted = state === "deleted on the server" && adopts;
    if (isDeleted) store.delete(at);
    if (state === "changed") store.patch(at, { annotations: { checked: "true" } });

    const result = await t.student.claim
      .claim(
        { owner, kind: replicaSetKind, matches },
        candidates.map(({ cached }) => cached),
        server.api,
      )
      .catch((error: unknown) => (isBug(error) ? Promise.reject(error) : undefined));

    // After a conflict, claim may also patch the newer version.
    if (isDeleted || candidates.every(({ fate }) => fate !== "changed")) {
      run.check(
        rules.rejects,
        "claim()",
        result ? "resolved" : "rejected",
        isDeleted ? "rejected" : "resolved",
      );
    }

    const requests = server.requests.map((request) => `${request.verb} ${request.at}`);
    const isIdle = !adopts && candidates.every(({ action }) => action !== "release");
    if (isIdle ? requests.length > 0 : requests.filter((one) => one === `GET ${at}`).length > 1)
      run.fail(rules.requests, { en: "your requests", zh: "你的请求" }, { actual: requests });

    if (result === undefined) return;
    for (const { cached, action, others, fate } of candidates) {
      const address = addressOf(cached);
      const live = store.find(address);
      const references =
        action === "adopt"
          ? [...others, controlledBy(owner)]
          : action === "release"
            ? others
            : referencesOf(cached);

      const rule =
        fate === "gone" ? rules.gone : fate === "changed" ? rules.rejects : rules[action];
      if (live) {
        run.check(
          rule,
          `${address} ownerReferences`,
          showReferences(referencesOf(live)),
          showReferences(references),
        );
      }

      const returned = result.filter((one) => addressOf(one) === address).map(versionOf);
      run.check(
        rule,
        { en: `the versions of ${address} in the result`, zh: `结果里 ${address} 的版本` },
        returned,
        live && (action === "keep" || action === "adopt") ? [versionOf(live)] : [],
      );
    }
  });
}
