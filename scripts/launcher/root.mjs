import path from "node:path";

/** The folder that these scripts are in: a checkout, or an installed package. */
export const root = path.join(import.meta.dirname, "..", "..");
