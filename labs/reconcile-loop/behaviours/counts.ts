import type { Text } from "@/lib/contract/text";
import type { Scene } from "./scene";
import type { Context } from "./student";

/** `1 pod`, `3 pods` */
export function podCount(count: number): string {
  return `${count} ${count === 1 ? "pod" : "pods"}`;
}

/** Expects so many pods that are not shutting down. `story` says in whole sentences what the test has done. */
export function expectPods(t: Context, scene: Scene, wanted: number, story: Text): void {
  const found = scene.pods.length;
  t.expect(found, {
    en: `${story.en} web should now have ${podCount(wanted)}, but it has ${found}.`,
    zh: `${story.zh}此时 web 应当有 ${wanted} 个 Pod，实际却有 ${found} 个。`,
  }).toBe(wanted);
}

/** Expects a plan to create so many pods. `story` is the first half of the sentence. */
export function expectCreate(t: Context, create: unknown, wanted: number, story: Text): void {
  const found =
    typeof create === "number"
      ? { en: `It returned create: ${create}.`, zh: `它返回的却是 create: ${create}。` }
      : {
          en: "The value that it returned for create is not a number.",
          zh: "它返回的 create 却不是数字。",
        };
  t.expect(create, {
    en: `${story.en}, so your function should create ${wanted || "none"}. ${found.en}`,
    zh: `${story.zh}，你的函数${wanted === 0 ? "不该再新建" : `应当新建 ${wanted} 个`}，${found.zh}`,
  }).toBe(wanted);
}
