export interface Setting {
  /** The setting's name, and its key in the file. */
  readonly name: string;
  readonly flag: string;
  /** An old flag that still works. */
  readonly deprecatedFlag?: string;
  readonly variable: string;
  readonly default: number;
  /** Whether the port may be 0, which turns the listener off. */
  readonly optional?: boolean;
}

export const settings: readonly Setting[] = [
  { name: "ws_port", flag: "--ws-port", variable: "WS_PORT", default: 3000, optional: true },
  {
    name: "api_port",
    flag: "--api-port",
    deprecatedFlag: "--port",
    variable: "API_PORT",
    default: 3001,
  },
  { name: "rpc_port", flag: "--rpc-port", variable: "RPC_PORT", default: 3002 },
  {
    name: "prometheus_port",
    flag: "--prometheus-port",
    variable: "PROMETHEUS_PORT",
    default: 9090,
    optional: true,
  },
];

/** One source's value for one setting, before validation. */
export interface Entry {
  readonly name: string;
  readonly value: string;
  /** Where the value came from: `--ws-port`, `WS_PORT`, `config.yaml:2` or `default`. */
  readonly origin: string;
}

export interface Problem {
  readonly code:
    | "unknown"
    | "syntax"
    | "duplicate"
    | "invalid"
    | "conflict"
    | "in-use"
    | "deprecated"
    | "service-link";
  readonly origin: string;
}

/**
 * Whether a problem is an error, which rejects the whole configuration. Other problems are
 * warnings.
 */
export function isError({ code }: Problem): boolean {
  return code !== "deprecated" && code !== "service-link";
}

/** One parsed source. It has at most one entry per setting. */
export interface Layer {
  readonly entries: Entry[];
  readonly problems: Problem[];
}

export type Environment = Readonly<Record<string, string>>;

export interface Sources {
  readonly args: readonly string[];
  readonly env: Environment;
  /** The contents of config.yaml. */
  readonly file: string;
}

export interface Resolved {
  readonly name: string;
  readonly port: number;
  readonly origin: string;
  /** The origins of the overridden values, highest precedence first. */
  readonly overrides: readonly string[];
}

/** One value per setting, in the order of `settings`. */
export type Config = readonly Resolved[];

export interface Resolution {
  /** The final configuration. Omitted if any problem is an error. */
  readonly config?: Config | undefined;
  readonly problems: readonly Problem[];
}

/** The program being configured. */
export interface Server {
  /** The active configuration. Empty before the first load. */
  readonly config: Config;
  /** Opens a port. Throws if it's in use, even by this server. */
  listen(port: number): void;
  /** Closes a port and drops its connections. */
  close(port: number): void;
  /** Switches to a configuration in one step. Its ports must be open. */
  activate(config: Config): void;
}
