import type { PullPolicy } from "../solution/pull_policy";
import { NodeScene } from "./node-scene";
import { outcome } from "./refusal";
import { digestOf, SmallRegistry } from "./small-registry";
import type { Builder } from "./student";

export function policyTests(lab: Builder): void {
  lab.test(
    "policy.default",
    {
      en: "Without a policy, the tag decides",
      zh: "没有设置策略时，由标签决定",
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
        en: 'defaultPullPolicy. The tag "latest" can mean another image tomorrow, and no tag means the same as "latest". A digest never changes',
        zh: "defaultPullPolicy 的结果。latest 明天可能指向另一个镜像，没有标签等同于 latest；摘要则永远不变",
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
    { en: "The policy decides when the registry is asked", zh: "策略决定何时访问镜像仓库" },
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
        en: "What ensureImage does for an image that is on the node, and for one that is missing",
        zh: "镜像已在节点上，以及镜像不在节点上时，ensureImage 的行为",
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
    { en: "The image's id is returned, pulled or not", zh: "无论是否拉取，都返回镜像 id" },
    async (t) => {
      const scene = new NodeScene(t);
      const id = await scene.pull("web:1");
      const ensured = await scene.call("ensureImage web:1, IfNotPresent", () =>
        t.student.pull_policy.ensureImage(scene.images, "web:1", "IfNotPresent"),
      );
      t.expect(ensured, {
        en: "What ensureImage returned for an image that was there. The container is created from this id, even if the tag moves meanwhile",
        zh: "镜像已经存在时，ensureImage 的返回值。容器用这个 id 创建，即使标签在此期间移走也不受影响",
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
          en: `The id from ensureImage with ${policy}. The tag means image 11… in the first call, and then moves to image 22…`,
          zh: `策略为 ${policy} 时 ensureImage 返回的 id。第一次调用时标签指向镜像 11…，之后移到了镜像 22…`,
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
      ] as const)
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
            en: `ensureImage with ${policy} should pass an error on, and succeed otherwise`,
            zh: `策略为 ${policy} 时，ensureImage 遇到错误应当抛出，否则应当成功`,
          }).toBe(calls.failed ? "fails" : "succeeds");
        });
    },
  );
}
