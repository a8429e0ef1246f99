// Written from lab.ts by `npm run generate`.
export * as account from "./account";
