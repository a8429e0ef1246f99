import { begin, change, sizesOf, type Stack } from "@/labs/cri/public/predictions";

/** Replaces a large file in one layer and deletes it in the next, and logs the image's sizes. */
export function replaceThenDelete(): string[] {
  const build = (stack: Stack, kind: "write" | "delete"): Stack =>
    change(change(stack, { kind, path: "srv/app" }), { kind: "save" });
  const line = (step: string, stack: Stack): string => {
    const { download, seen } = sizesOf(stack);
    return `${step} download=${download} MB visible=${seen} MB`;
  };
  const replaced = build(begin, "write");
  return [
    line("original image", begin),
    line("replace srv/app", replaced),
    line("delete srv/app", build(replaced, "delete")),
  ];
}
