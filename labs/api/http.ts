// HTTP as values (net/http): what a client hands to its transport, and what an API server's handler returns.

/** An HTTP request. */
export interface HttpRequest {
  /** "GET", "POST" … */
  readonly method: string;
  /** Path and query: `/api/v1/namespaces/default/pods?limit=500`. */
  readonly url: string;
  /** Header names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string;
  /** The identity in the client certificate. Absent if the client sent none. */
  readonly peer?: PeerCertificate;
  readonly remoteAddress?: string;
}

/** The subject of a verified client certificate. */
export interface PeerCertificate {
  /** CN: the user. */
  readonly commonName: string;
  /** The O fields: the groups. */
  readonly organizations: readonly string[];
}

/** An HTTP response. A watch's body arrives in chunks, which may be split at any point. */
export interface HttpResponse {
  readonly status: number;
  /** Header names are lowercase. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | BodyStream;
}

/** A streaming body. It supports only one reader. */
export interface BodyStream {
  /** The next chunk, or undefined at the end. Rejects when the connection breaks. */
  read(): Promise<string | undefined>;
  /** Stops reading and closes the stream. */
  close(): void;
}

/**
 * Sends one request and returns its response (http.RoundTripper). Rejects if the connection fails.
 */
export type RoundTripper = (request: HttpRequest) => Promise<HttpResponse>;
