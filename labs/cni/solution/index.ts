// Written from lab.ts by `npm run generate`.
export * as ranges from "./ranges";
export * as host_local from "./host_local";
export * as bridge from "./bridge";
export * as runtime from "./runtime";
export * as node_routes from "./node_routes";
export * as requested_ips from "./requested_ips";
export * as network_config from "./network_config";
export * as results from "./results";
export * as versions from "./versions";
export * as names from "./names";
