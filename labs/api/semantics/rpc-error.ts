// google.golang.org/grpc status and codes: how a server on the node (a container runtime, a CSI driver) says what went wrong.

/** gRPC's codes, by the names that its specification gives them. */
export type RpcCode =
  | "CANCELLED"
  | "UNKNOWN"
  | "INVALID_ARGUMENT"
  | "DEADLINE_EXCEEDED"
  | "NOT_FOUND"
  | "ALREADY_EXISTS"
  | "PERMISSION_DENIED"
  | "RESOURCE_EXHAUSTED"
  | "FAILED_PRECONDITION"
  | "ABORTED"
  | "OUT_OF_RANGE"
  | "UNIMPLEMENTED"
  | "INTERNAL"
  | "UNAVAILABLE"
  | "DATA_LOSS"
  | "UNAUTHENTICATED";

/** An error of a gRPC call: `throw new RpcError("NOT_FOUND", "no such container")`. Callers decide by the code, never by the message. */
export class RpcError extends Error {
  readonly code: RpcCode;

  constructor(code: RpcCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "RpcError";
    this.code = code;
  }
}

/** The code of an error. As in gRPC, any error that is not an RpcError is `UNKNOWN`. */
export function rpcCodeOf(error: unknown): RpcCode {
  return error instanceof RpcError ? error.code : "UNKNOWN";
}
