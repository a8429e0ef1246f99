import type { PullPolicy } from "../solution/pull_policy";
import { NodeScene } from "./node-scene";
import { outcome } from "./refusal";
import { digestOf, SmallRegistry } from "./small-registry";
import type { Builder } from "./student";

export function policyTests(lab: Builder): void {
  lab.test(
    "policy.default",
    {
      en: "The default pull policy depends on the tag",
      zh: "默认的拉取策略由标签决定",
    },
    (t) => {
      const digest = `sha256:${"ab".repeat(32)}`;
      const images = [
        "web",
        "web:latest",
        "web:1",
        "localhost:5000/web",
        `web@${digest}`,
        "web:latest-rc",
        `web:latest@${digest}`,
      ];
      const policies = images.map((image) => t.student.pull_policy.defaultPullPolicy(image));
      t.expect(Object.fromEntries(images.map((image, i) => [image, policies[i]])), {
        en: 'defaultPullPolicy should return Always for the tag "latest" and for a name with neither tag nor digest, and IfNotPresent otherwise',
        zh: "标签为 latest，或既没有标签也没有摘要时，defaultPullPolicy 应返回 Always，其他情况应返回 IfNotPresent",
      }).toEqual({
        web: "Always",
        "web:latest": "Always",
        "web:1": "IfNotPresent",
        "localhost:5000/web": "Always",
        [`web@${digest}`]: "IfNotPresent",
        "web:latest-rc": "IfNotPresent",
        [`web:latest@${digest}`]: "Always",
      });
    },
  );

  lab.test(
    "policy.ensure",
    {
      en: "The pull policy decides when the registry is contacted",
      zh: "策略决定何时访问镜像仓库",
    },
    async (t) => {
      const seen: Record<string, string> = {};
      for (const policy of ["Always", "IfNotPresent", "Never"] as const satisfies PullPolicy[]) {
        const scene = new NodeScene(t);
        const ensure = (image: string) =>
          scene.outcome(`ensureImage ${image}, ${policy}`, () =>
            t.student.pull_policy.ensureImage(scene.images, image, policy),
          );
        await scene.pull("web:1");
        for (const image of ["web:1", "job:1"]) {
          scene.requests.splice(0);
          const ended = await ensure(image);
          const asked = scene.requests.length > 0 ? "pulls" : "does not pull";
          seen[`${policy}, ${image === "web:1" ? "on the node" : "missing"}`] =
            `${asked}, ${ended}`;
        }
      }
      t.expect(seen, {
        en: "With Always, ensureImage should pull every time. With IfNotPresent, it should pull only a missing image. With Never, it should fail if the image is missing",
        zh: "策略为 Always 时，ensureImage 应每次都拉取；为 IfNotPresent 时只拉取缺少的镜像；为 Never 时遇到缺少的镜像应报错",
      }).toEqual({
        "Always, on the node": "pulls, no error",
        "Always, missing": "pulls, no error",
        "IfNotPresent, on the node": "does not pull, no error",
        "IfNotPresent, missing": "pulls, no error",
        "Never, on the node": "does not pull, no error",
        "Never, missing": "does not pull, an error",
      });
    },
  );

  lab.test(
    "policy.id",
    {
      en: "ensureImage returns the image's id, whether or not it pulls",
      zh: "无论是否拉取，都返回镜像 id",
    },
    async (t) => {
      const scene = new NodeScene(t);
      const id = await scene.pull("web:1");
      const ensured = await scene.call("ensureImage web:1, IfNotPresent", () =>
        t.student.pull_policy.ensureImage(scene.images, "web:1", "IfNotPresent"),
      );
      t.expect(ensured, {
        en: "The image is already on the node, and ensureImage should return its id, not its name. The tag could move before the container is created",
        zh: "镜像已在节点上，ensureImage 应返回它的 id 而不是名称，因为创建容器之前标签可能改指别的镜像",
      }).toBe(id);
    },
  );

  lab.test(
    "policy.moved-tag",
    {
      en: "After a pull, the id of the pulled image is returned",
      zh: "拉取之后，返回刚拉取的镜像的 id",
    },
    async (t) => {
      const registry = new SmallRegistry().push("web:latest", "1", "a");
      const images = new t.student.images.Images(registry);
      for (const [policy, id] of [
        ["IfNotPresent", "1"],
        ["Never", "1"],
        ["IfNotPresent", "1"],
        ["Always", "2"],
      ] as const) {
        t.expect(await t.student.pull_policy.ensureImage(images, "quay.io/web", policy), {
          en: `The tag points to image 11… during the first call, and then moves to image 22…. With ${policy}, ensureImage returned the wrong id`,
          zh: `第一次调用时标签指向镜像 11…，之后改指镜像 22…。策略为 ${policy} 时，ensureImage 返回的 id 不正确`,
        }).toBe(digestOf(id));
        registry.push("web:latest", "2", "b");
      }
    },
  );

  lab.test(
    "policy.failure",
    {
      en: "ensureImage fails if a call to the runtime fails",
      zh: "对运行时的调用失败时，ensureImage 也失败",
    },
    async (t) => {
      for (const [policy, present] of [
        ["Always", true],
        ["IfNotPresent", false],
      ] as const) {
        await t.failEachCall(async (calls) => {
          const images = new t.student.images.Images(new SmallRegistry().push("web:1", "1", "a"));
          if (present) await images.pullImage({ image: "quay.io/web:1" });
          const ended = await outcome(() =>
            t.student.pull_policy.ensureImage(
              calls.wrap("images", images),
              "quay.io/web:1",
              policy,
            ),
          );
          t.expect(ended === "no error" ? "succeeds" : "fails", {
            en: `With ${policy}, ensureImage should fail if a call to the runtime fails, and succeed otherwise`,
            zh: `策略为 ${policy} 时，ensureImage 遇到错误应当抛出，否则应当成功`,
          }).toBe(calls.failed ? "fails" : "succeeds");
        });
      }
    },
  );
}
