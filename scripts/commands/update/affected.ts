/** The exit codes of affected.server.ts. Any other one means that the release cannot use the site's data. */
export const affectedExitCodes = { none: 0, some: 3, unknown: 4 };
