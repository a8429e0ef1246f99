import { RpcError, StatusError } from "@reconcile/api";
import { errorsIn, passedOn } from "@/labs/world/rejections";

const isBroken = (error: unknown): boolean =>
  error instanceof Error && error.name === "ConnectionError";

/** Whether a pass has failed because a request did. Any other error is a mistake in the code. */
export const isFailedRequest = (error: unknown): boolean =>
  !!passedOn(error, StatusError) || !!passedOn(error, RpcError) || errorsIn(error).some(isBroken);
