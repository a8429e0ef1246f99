import { KeeperException } from "./keeper_exception";

// Helpers for paths. Given.

/** Matches control characters, UTF-16 surrogates and private-use characters. */
const forbidden = /[\0-\x1f\x7f-\x9f\ud800-\uf8ff\ufff0-\uffff]/;

/**
 * Throws `BadArguments` unless this is a valid absolute path, such as `/app/config`. With
 * `sequential`, a number will be appended, so `/app/` is valid too.
 */
export function validatePath(path: string, sequential = false): void {
  const whole = sequential ? `${path}1` : path;
  if (whole === "/") return;
  const [start, ...names] = whole.split("/");
  if (start !== "" || names.length === 0 || forbidden.test(whole) || !names.every(isName))
    throw new KeeperException("BadArguments", path);
}

const isName = (name: string) => name !== "" && name !== "." && name !== "..";

/** The path of the parent: `/app` for `/app/config`, `/` for `/app`. */
export function parentOf(path: string): string {
  return path.slice(0, path.lastIndexOf("/")) || "/";
}

/** The last segment of the path: `config` for `/app/config`. */
export function nameOf(path: string): string {
  return path.slice(path.lastIndexOf("/") + 1);
}

/** The path of a child: `/app/config` for `/app` and `config`. */
export function childOf(parent: string, name: string): string {
  return parent === "/" ? `/${name}` : `${parent}/${name}`;
}

/**
 * The first segment of the path, which ZooKeeper uses to group metrics: `app` for `/app/config`.
 * Undefined for `/`.
 */
export function topNamespace(path: string): string | undefined {
  return path.split("/")[1] || undefined;
}
