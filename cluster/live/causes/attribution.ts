/** Finds the versions that a request stored. The evidence is the response, and etcd's revisions while the request was under way. */
import type { ApiTarget, Request, Version } from "./facts";
import { previousOf, type Ledger } from "./ledger";

/** Undefined for a URL that names no resource, such as one of discovery. */
export function targetOf(url: string): ApiTarget | undefined {
  const [, group, rest] = /^\/(?:api|apis\/([^/]+))\/[^/]+\/([^?]+)/.exec(url) ?? [];
  if (rest === undefined) return undefined;
  const parts = rest.replace(/%3A/gi, ":").split("/");
  // `namespaces/NAME`, with or without its own subresource, is the Namespace itself and no object inside it.
  const isNamespaced = parts[0] === "namespaces" && !/^(status|finalize|)$/.test(parts[2] ?? "");
  const [resource = "", name = "", subresource = ""] = parts.slice(isNamespaced ? 2 : 0);
  const namespace = isNamespaced ? parts[1]! : "";
  return { resource: group ? `${group}/${resource}` : resource, namespace, name, subresource };
}

const gainsField = (version: Version, field: string): boolean =>
  version.text?.includes(`"${field}":"`) === true &&
  previousOf(version)?.text?.includes(`"${field}":"`) === false;

/** Whether it is the first version with a `deletionTimestamp`. */
export const marksDeletion = (version: Version): boolean =>
  gainsField(version, "deletionTimestamp");

/** The versions whose `resourceVersion` a response's body mentions. */
export const versionsIn = (ledger: Ledger, body: string): Version[] =>
  [...body.matchAll(/"resourceVersion":"(\d+)"/g)].flatMap(([, one]) => ledger.version(one) ?? []);

/** @param body of its successful response */
export function versionsStoredBy(ledger: Ledger, request: Request, body: string): Version[] {
  const { method, target, revision } = request;
  const isOfTarget = ({ tracked }: Version) =>
    tracked.resource === target.resource &&
    tracked.namespace === target.namespace &&
    (target.name === "" || tracked.name === target.name);
  const isNew = (version: Version) => version.revision > revision;
  const versionsSinceRequest = (): Version[] => {
    if (target.name) return ledger.find(target)?.versions.filter(isNew) ?? [];
    const revisions = Array.from(
      { length: ledger.revision - revision },
      (_, i) => revision + i + 1,
    );
    return revisions.flatMap((one) => ledger.version(one) ?? []).filter(isOfTarget);
  };
  const isRemoval = ({ text }: Version) => text === undefined;
  if (target.subresource === "binding")
    return versionsSinceRequest().filter((one) => gainsField(one, "nodeName"));
  const reported = versionsIn(ledger, body).filter((one) => isNew(one) && isOfTarget(one));
  if (method === "DELETE" || target.subresource === "eviction") {
    // A deletion may store a last version before it removes the object.
    const isPartOfDeletion = (one: Version) =>
      isRemoval(one) || marksDeletion(one) || reported.includes(one);
    return versionsSinceRequest().filter(isPartOfDeletion);
  }
  if (reported.length > 0 || method === "POST") return reported;
  // An update that removes the last finalizer deletes the object.
  return target.subresource === "status" ? [] : versionsSinceRequest().filter(isRemoval);
}
