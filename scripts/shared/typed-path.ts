import path from "node:path";

/** Resolves a path from the folder in which the command was typed. npm and the launcher have left it. */
export const typedPath = (name = "."): string => path.resolve(process.env.INIT_CWD ?? ".", name);
