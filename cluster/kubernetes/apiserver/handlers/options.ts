import {
  fieldForbidden,
  fieldInvalid,
  fieldNotSupported,
  fieldRequired,
  newBadRequest,
  newInvalid,
} from "@reconcile/api";
import type { FieldError, Filter, HttpRequest } from "@reconcile/api";
import { queryOf } from "@/labs/world/apiserver/query";
import { errorResponse } from "@/labs/world/apiserver/responses";

export const applyPatchType = "application/apply-patch+yaml";

export const mediaTypeOf = ({ headers }: HttpRequest) =>
  (headers["content-type"] || "application/json").split(";")[0]!.trim();

export const isTrue = (flag: string | undefined) =>
  flag !== undefined && !/^(false|0)$/i.test(flag);

const directives = ["", "Ignore", "Strict", "Warn"];
const maxManagerLength = 128;

function writeErrors(request: HttpRequest): FieldError[] {
  const { query, all } = queryOf(request.url);
  const manager = query.get("fieldManager") ?? "";
  const validation = query.get("fieldValidation") ?? "";
  const dryRun = all.filter(([name]) => name === "dryRun").map(([, value]) => value);
  const isApply = mediaTypeOf(request) === applyPatchType;
  return [
    isApply && manager === "" && fieldRequired("fieldManager", "is required for apply patch"),
    !isApply &&
      request.method === "PATCH" &&
      query.has("force") &&
      fieldForbidden("force", "may not be specified for non-apply patch"),
    manager.length > maxManagerLength && {
      type: "FieldValueTooLong" as const,
      field: "fieldManager",
      detail: `may not be more than ${maxManagerLength} bytes`,
    },
    /\p{Cc}/u.test(manager) &&
      fieldInvalid("fieldManager", manager, "must have only printable characters"),
    dryRun.some((value) => value !== "All") && fieldNotSupported("dryRun", dryRun, ["All"]),
    !directives.includes(validation) &&
      fieldNotSupported("fieldValidation", validation, directives),
  ].filter((error) => error !== false);
}

function streamingErrors({ url }: HttpRequest, verb: string): FieldError[] {
  if (!url.includes("sendInitialEvents=")) return [];
  if (verb === "list")
    return [fieldForbidden("sendInitialEvents", "sendInitialEvents is forbidden for list")];
  if (queryOf(url).query.get("resourceVersionMatch") === "NotOlderThan") return [];
  return [
    fieldForbidden(
      "resourceVersionMatch",
      "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
    ),
  ];
}

const checks: Readonly<Record<string, readonly [kind: string, errorsOf: typeof streamingErrors]>> =
  {
    create: ["CreateOptions", writeErrors],
    update: ["UpdateOptions", writeErrors],
    patch: ["PatchOptions", writeErrors],
    list: ["ListOptions", streamingErrors],
    watch: ["ListOptions", streamingErrors],
  };

function malformedNumber({ url }: HttpRequest): string | undefined {
  const { query } = queryOf(url);
  const syntax = (parser: string, text: string) =>
    `strconv.${parser}: parsing "${text}": invalid syntax`;
  for (const name of ["limit", "timeoutSeconds"]) {
    const text = query.get(name);
    if (text && !/^[-+]?\d+$/.test(text)) return syntax("ParseInt", text);
  }
  const version = query.get("resourceVersion");
  if (!version || /^\d+$/.test(version)) return undefined;
  return `invalid resource version: resourceVersion: Invalid value: "${version}": ${syntax("ParseUint", version)}`;
}

/** Refuses query parameters that are invalid or contradict each other (apimachinery pkg/apis/meta/v1/validation). */
export const withValidOptions: Filter = (next) => (request, context) => {
  const { verb = "", isResourceRequest } = context.info ?? {};
  const [kind = "", errorsOf] = (isResourceRequest && checks[verb]) || [];
  const malformed = kind === "ListOptions" && malformedNumber(request);
  if (malformed) return Promise.resolve(errorResponse(newBadRequest(malformed)));
  const mayBeInvalid = request.url.includes("?") || mediaTypeOf(request) === applyPatchType;
  const errors = (mayBeInvalid && errorsOf?.(request, verb)) || [];
  if (errors.length === 0) return next(request, context);
  return Promise.resolve(errorResponse(newInvalid({ group: "meta.k8s.io", kind }, "", errors)));
};
