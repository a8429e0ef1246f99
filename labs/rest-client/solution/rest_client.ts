import type {
  Clock,
  PatchType,
  RESTInterface,
  RESTRequest,
  RequestRateLimiter,
  RoundTripper,
} from "@reconcile/api";
import { Request } from "./request";
import { TokenBucketRateLimiter } from "./rate_limiter";

/** The settings for connecting to a server (rest.Config). */
export interface Config {
  /** Sends one request and resolves to its response. */
  readonly roundTripper: RoundTripper;
  readonly clock: Clock;
  /** Requests per second. Defaults to 5. A negative value disables rate limiting. */
  readonly qps?: number;
  /** How many requests may be sent at once after an idle period. Defaults to 10. */
  readonly burst?: number;
  /** A limiter to share with other clients. If set, `qps` and `burst` are ignored. */
  readonly rateLimiter?: RequestRateLimiter;
}

/**
 * A client for one version of one API group. It holds only the path prefix and the rate limiter
 * that its requests share. `Request` does everything else. See client-go's rest/client.go.
 */
export class RESTClient implements RESTInterface {
  readonly config: Config;
  /** `""` is the core group. */
  readonly group: string;
  readonly version: string;
  readonly rateLimiter: RequestRateLimiter | undefined;

  constructor(config: Config, group: string, version: string) {
    this.config = config;
    this.group = group;
    this.version = version;
    const { qps = 5, burst = 10, clock } = config;
    this.rateLimiter =
      config.rateLimiter ?? (qps < 0 ? undefined : new TokenBucketRateLimiter(clock, qps, burst));
  }

  get(): RESTRequest {
    return new Request(this, "GET");
  }

  post(): RESTRequest {
    return new Request(this, "POST");
  }

  put(): RESTRequest {
    return new Request(this, "PUT");
  }

  patch(type: PatchType): RESTRequest {
    return new Request(this, "PATCH").setHeader("Content-Type", type);
  }

  delete(): RESTRequest {
    return new Request(this, "DELETE");
  }
}
