// Written from lab.ts by `npm run generate`.
export * as write_txn from "./write_txn";
export * as key_index from "./key_index";
export * as key_range from "./key_range";
export * as store from "./store";
export * as txn from "./txn";
export * as watch from "./watch";
export * as lease from "./lease";
export * as backend from "./backend";
export * as sorted_map from "./sorted_map";
export * as channel from "./channel";
export * as errors from "./errors";
