/** What affected.server.ts reports. Any other exit code means that the release cannot use the site's data. */
export const affectedExitCodes = { none: 0, some: 3, unknown: 4 };
