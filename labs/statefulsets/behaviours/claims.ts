import { newAlreadyExists, newNotFound, newServiceUnavailable } from "@reconcile/api";
import type { PersistentVolumeClaim } from "@reconcile/api";
import { frozen } from "@/labs/world/testing/given";
import { claimTemplate, newSet } from "../play/fixtures";
import type { ClaimClient } from "../starter/clients";
import { nameOf } from "../starter/objects";
import type { Builder } from "./student";

const resource = { group: "", resource: "persistentvolumeclaims" };

/** An API server with these claims. A name that ends in `!` is that of a terminating claim. */
export function claimServer(...names: string[]) {
  const created: PersistentVolumeClaim[] = [];
  const existing = names.map((name) => ({
    metadata: {
      name: name.replace("!", ""),
      ...(name.endsWith("!") && { deletionTimestamp: "2026-01-01T00:00:00Z" }),
    },
  }));
  const find = (name: string) => [...existing, ...created].find((one) => nameOf(one) === name);
  const client: ClaimClient = {
    async get(name) {
      const claim = find(name);
      if (!claim) throw newNotFound(resource, name);
      return claim;
    },
    async create(claim) {
      if (find(nameOf(claim))) throw newAlreadyExists(resource, nameOf(claim));
      created.push(claim);
    },
  };
  return { client, created, createdNames: () => created.map(nameOf).sort() };
}

export const outcomeOf = (promise: Promise<unknown>): Promise<string> =>
  promise.then(
    () => "resolved",
    () => "rejected",
  );

const set = frozen(
  newSet({ volumeClaimTemplates: [claimTemplate("data", "10Gi"), claimTemplate("wal")] }),
);

export function claimsTests(lab: Builder): void {
  lab.test(
    "claims.creates",
    { en: "A new ordinal gets a claim from each template", zh: "新序号从每个模板各得到一个 PVC" },
    async (t) => {
      const { client, created, createdNames } = claimServer("data-db-0", "wal-db-0");
      await t.student.claims.ensureClaims(client, set, 1);
      await t.student.claims.ensureClaims(client, newSet({ volumeClaimTemplates: undefined }), 2);
      t.expect(createdNames(), {
        en: "The templates are data and wal. `ensureClaims` created the wrong claims for ordinal 1.",
        zh: "模板是 data 和 wal。`ensureClaims` 为序号 1 创建的 PVC 不对。",
      }).toEqual(["data-db-1", "wal-db-1"]);
      t.expect(created.find((one) => nameOf(one) === "data-db-1")?.spec, {
        en: "data-db-1 should have the spec of its template.",
        zh: "data-db-1 的 spec 应当与它的模板相同。",
      }).toEqual(claimTemplate("data", "10Gi").spec);
    },
  );

  lab.test(
    "claims.metadata",
    {
      en: "A claim has the selector's labels, and no owner",
      zh: "PVC 带有选择器的标签，但没有属主",
    },
    async (t) => {
      const { client, created } = claimServer();
      const metadata = {
        name: "data",
        labels: { tier: "fast", app: "old" },
        annotations: { backup: "daily" },
      };
      const labeled = frozen(
        newSet({ volumeClaimTemplates: [{ ...claimTemplate("data"), metadata }] }),
      );
      await t.student.claims.ensureClaims(client, labeled, 0);
      const { labels, annotations, ownerReferences = [] } = created[0]?.metadata ?? {};
      t.expect(
        { labels, annotations, ownerReferences },
        {
          en: "The template has the labels tier=fast and app=old, and the selector is app=db. The claim has the wrong metadata.",
          zh: "模板的标签是 tier=fast 和 app=old，选择器是 app=db。PVC 的元数据不对。",
        },
      ).toEqual({
        labels: { tier: "fast", app: "db" },
        annotations: { backup: "daily" },
        ownerReferences: [],
      });
    },
  );

  lab.test(
    "claims.reuses",
    { en: "An ordinal that comes back finds its old claims", zh: "序号再次出现时，沿用原来的 PVC" },
    async (t) => {
      const { client, createdNames } = claimServer("data-db-2");
      await t.student.claims.ensureClaims(client, set, 2);
      await t.student.claims.ensureClaims(client, set, 2);
      t.expect(createdNames(), {
        en: "data-db-2 already exists, so two calls for ordinal 2 should create only wal-db-2.",
        zh: "data-db-2 已经存在，所以对序号 2 调用两次，应当只创建 wal-db-2。",
      }).toEqual(["wal-db-2"]);
    },
  );

  lab.test(
    "claims.terminating",
    { en: "No pod gets a claim that is being deleted", zh: "不把正在删除的 PVC 交给 Pod" },
    async (t) => {
      for (const name of ["data-db-0", "wal-db-0"]) {
        const { client } = claimServer(`${name}!`);
        t.expect(await outcomeOf(t.student.claims.ensureClaims(client, set, 0)), {
          en: `${name} is terminating, so \`ensureClaims\` should reject.`,
          zh: `${name} 正在删除，\`ensureClaims\` 应当抛出异常。`,
        }).toBe("rejected");
      }
    },
  );

  lab.test(
    "claims.name-taken",
    {
      en: "A taken name does not prove that a claim is usable",
      zh: "名字已被占用，不等于 PVC 可用",
    },
    async (t) => {
      const { client } = claimServer("data-db-0!");
      let reads = 0;
      const racing: ClaimClient = {
        create: (claim) => client.create(claim),
        async get(name) {
          if (name === "data-db-0" && reads++ === 0) throw newNotFound(resource, name);
          return client.get(name);
        },
      };
      t.expect(await outcomeOf(t.student.claims.ensureClaims(racing, set, 0)), {
        en: "data-db-0 was not found at first. Then somebody else created it and deleted it, so it is terminating, and creating it fails with AlreadyExists. `ensureClaims` should reject.",
        zh: "起初读不到 data-db-0。随后别人创建并删除了它，它正在删除中，再创建就会得到 AlreadyExists。`ensureClaims` 应当抛出异常。",
      }).toBe("rejected");
    },
  );

  lab.test(
    "claims.any-failure",
    { en: "A failed request never passes for success", zh: "请求失败时，不能当作成功" },
    (t) =>
      t.failEachCall(
        async (calls) => {
          const { client, createdNames } = claimServer();
          const flaky = calls.wrap("claims", client, () => newServiceUnavailable("try again"));
          const first = await outcomeOf(t.student.claims.ensureClaims(flaky, set, 0));
          if (first === "rejected") await t.student.claims.ensureClaims(client, set, 0);
          t.expect(createdNames(), {
            en: "`ensureClaims` has resolved, so the controller creates the pod. Both claims should exist.",
            zh: "`ensureClaims` 已成功返回，控制器接着就会创建 Pod。此时两个 PVC 都应当存在。",
          }).toEqual(["data-db-0", "wal-db-0"]);

          const doomed = claimServer("data-db-1!").client;
          const unsure = calls.wrap("terminating", doomed, () =>
            newServiceUnavailable("try again"),
          );
          t.expect(await outcomeOf(t.student.claims.ensureClaims(unsure, set, 1)), {
            en: "data-db-1 is terminating, so `ensureClaims` should reject, even if it could not read the claim.",
            zh: "data-db-1 正在删除。即使没能读到它，`ensureClaims` 也应当抛出异常。",
          }).toBe("rejected");
        },
        { lostResponses: /create/ },
      ),
  );
}
