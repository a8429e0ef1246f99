// Written from lab.ts by `npm run generate`.
export * as volumes from "./volumes";
export * as attach from "./attach";
export * as staging from "./staging";
export * as publishing from "./publishing";
export * as volume_manager from "./volume_manager";
export * as messages from "./messages";
export * as mounts from "./mounts";
export * as volume_calls from "./volume_calls";
export * as controller from "./controller";
export * as node from "./node";
export * as snapshots from "./snapshots";
export * as identity from "./identity";
