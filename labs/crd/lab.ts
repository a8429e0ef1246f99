import { defineLab } from "@/lib/contract/lab";

export default defineLab({
  id: "crd",
  title: { en: "Build custom resources", zh: "实现自定义资源" },
  summary: {
    en: "Write the code behind a CustomResourceDefinition. It prunes, defaults and validates objects against their schema, converts them between versions, and handles the status subresource.",
    zh: "实现 CustomResourceDefinition 背后的逻辑：按 schema 裁剪字段、填充默认值、校验对象，在版本之间转换，并单独管理 status。",
  },
  built: {
    en: "You have built the machinery behind every CustomResourceDefinition. The next time a field disappears from one of your objects, you will know which schema pruned it.",
    zh: "你实现了每个 CustomResourceDefinition 背后的机制。以后对象里的字段不见了，你就知道是哪个 schema 裁掉的。",
  },
  stages: {
    pruning: 22,
    defaulting: 23,
    validation: 35,
    structural: 51,
    versions: 53,
    status: 19,
    codec: 27,
  },
  points: 30,
  files: [
    { path: "pruning.ts", stage: "pruning" },
    { path: "defaulting.ts", stage: "defaulting" },
    { path: "validation.ts", stage: "validation" },
    { path: "structural.ts", stage: "structural" },
    { path: "stored_versions.ts", stage: "versions" },
    { path: "converter.ts", stage: "versions" },
    { path: "strategy.ts", stage: "status" },
    { path: "codec.ts", stage: "codec" },
    { path: "schema.ts", readonly: true },
    { path: "keywords.ts", readonly: true },
    { path: "formats.ts", readonly: true },
    { path: "conversion_webhook.ts", readonly: true },
  ],
  notNeededBy: {
    "pruning.ts": ["defaulting", "validation", "structural", "versions", "status"],
    "defaulting.ts": ["validation", "structural", "versions", "status"],
    "validation.ts": ["structural", "versions", "status"],
    "structural.ts": ["versions", "status", "codec"],
    "stored_versions.ts": ["status", "codec"],
    "converter.ts": ["status"],
  },
  buildsOn: [],
  startsAt: "pruning.unknown",
  referenceFuel: 68,
});
