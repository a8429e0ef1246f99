import { isStaticSite } from "./lib/browser/site-url";

/** Next calls this once when the server starts, before it answers. An export needs no database or graders. */
export async function register(): Promise<void> {
  if (process.env.NEXT_RUNTIME === "nodejs" && !isStaticSite()) {
    const { startOrExit } = await import("./lib/site/startup");
    const { findDirectRoute } = await import("./app/api/direct-routes");
    const { processState } = await import("./lib/config/process-state");
    processState.findDirectRoute = findDirectRoute;
    processState.refuseGuest = (await import("./lib/site/file-gate")).refuseGuestExceptLogo;
    processState.sessionClaim = (await import("./lib/auth/session-cookie")).sessionClaim;
    await startOrExit();
    (await import("./lib/site/class-upkeep")).startClassUpkeep();
  }
}
