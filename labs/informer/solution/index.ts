// Written from lab.ts by `npm run generate`.
export * as reflector from "./reflector";
export * as backoff from "./backoff";
export * as delta_fifo from "./delta_fifo";
export * as indexer from "./indexer";
export * as process_deltas from "./process_deltas";
export * as processor_listener from "./processor_listener";
export * as informer from "./informer";
export * as controller from "./controller";
export * as condition from "./condition";
export * as stop from "./stop";
export * as tombstone from "./tombstone";
export * as watch_errors from "./watch_errors";
