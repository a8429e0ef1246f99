import {
  fieldChild,
  fieldForbidden,
  fieldInvalid,
  fieldKey,
  fieldNotSupported,
  fieldRequired,
  isDNS1035Label,
  isDNS1123Subdomain,
  type CustomResourceConversion,
  type FieldError,
  type WebhookClientConfig,
} from "@reconcile/api";
import { decodeBase64 } from "@/labs/admission-chain/solution/base64";

const reviewVersions = ["v1", "v1beta1"];

/** What an old definition may go on with. */
export interface ConversionChecks {
  readonly caBundle: boolean;
  /** The API server and the webhook have a version of ConversionReview in common. */
  readonly reviewVersions: boolean;
}

/** Whether the API server could speak to the webhook at all. */
export function knowsReviewVersion(versions: readonly string[]): boolean {
  return versions.some((version) => reviewVersions.includes(version));
}

/** apiextensions-apiserver pkg/apis/apiextensions/validation, validateCustomResourceConversion; paths as in v1. */
export function conversionErrors(
  path: string,
  { strategy, webhook }: CustomResourceConversion,
  checks: ConversionChecks,
): FieldError[] {
  const found: FieldError[] = [];
  const here = fieldChild(path, "strategy");
  if (!strategy) found.push(fieldRequired(here));
  else if (!["None", "Webhook"].includes(strategy))
    found.push(fieldNotSupported(here, strategy, ["None", "Webhook"]));
  const configPath = fieldChild(path, "webhook.clientConfig");
  const versionsPath = fieldChild(path, "webhook.conversionReviewVersions");
  const { clientConfig, conversionReviewVersions = [] } = webhook ?? {};
  if (strategy === "Webhook") {
    return [
      ...found,
      ...(clientConfig === undefined
        ? [fieldRequired(configPath, "required when strategy is set to Webhook")]
        : clientErrors(configPath, clientConfig, checks.caBundle)),
      ...reviewErrors(versionsPath, conversionReviewVersions, checks.reviewVersions),
    ];
  }
  const detail = "should not be set when strategy is not set to Webhook";
  if (clientConfig !== undefined) found.push(fieldForbidden(configPath, detail));
  if (conversionReviewVersions.length > 0) found.push(fieldForbidden(versionsPath, detail));
  return found;
}

function reviewErrors(path: string, versions: readonly string[], mustKnow: boolean): FieldError[] {
  if (versions.length === 0) return [fieldRequired(path)];
  const found = versions.flatMap((version, i) =>
    versions.indexOf(version) < i
      ? [fieldInvalid(fieldKey(path, i), version, "duplicate version")]
      : isDNS1035Label(version).map((problem) => fieldInvalid(fieldKey(path, i), version, problem)),
  );
  if (mustKnow && !knowsReviewVersion(versions))
    found.push(fieldInvalid(path, versions, `must include at least one of v1, v1beta1`));
  return found;
}

function clientErrors(
  path: string,
  { url, service, caBundle }: WebhookClientConfig,
  checksBundle: boolean,
): FieldError[] {
  const found: FieldError[] = [];
  if ((url === undefined) === (service === undefined))
    found.push(fieldRequired(path, "exactly one of url or service is required"));
  else if (url !== undefined) found.push(...urlErrors(fieldChild(path, "url"), url));
  else if (service !== undefined)
    found.push(...serviceErrors(fieldChild(path, "service"), service));
  if (checksBundle && caBundle && !hasCertificate(caBundle)) {
    found.push(
      fieldInvalid(
        fieldChild(path, "caBundle"),
        caBundle,
        "unable to load root certificates: unable to parse bytes as PEM block",
      ),
    );
  }
  return found;
}

/** Whether a bundle has a certificate in it. What the certificate says is not read. */
export function hasCertificate(caBundle: string): boolean {
  try {
    return /-----BEGIN CERTIFICATE-----[\s\S]+-----END CERTIFICATE-----/.test(
      decodeBase64(caBundle),
    );
  } catch {
    return false;
  }
}

function urlErrors(path: string, url: string): FieldError[] {
  const form = "; desired format: https://host[/path]";
  const [, scheme = "", authority = "", rest = ""] =
    /^(?:([a-z][a-z0-9+.-]*):)?(?:\/\/([^/?#]*))?(.*)$/i.exec(url) ?? [];
  if (/[\s\u0000-\u001f]/.test(authority) || /^:/.test(url) || /%(?![0-9a-f]{2})/i.test(rest))
    return [fieldRequired(path, `url must be a valid URL: parse ${JSON.stringify(url)}${form}`)];
  const [user, host] = authority.includes("@")
    ? [
        authority.slice(0, authority.lastIndexOf("@")),
        authority.slice(authority.lastIndexOf("@") + 1),
      ]
    : [undefined, authority];
  const problems: [boolean, string][] = [
    [scheme.toLowerCase() !== "https", `'https' is the only allowed URL scheme${form}`],
    [host === "", `host must be specified${form}`],
    [user !== undefined, "user information is not permitted in the URL"],
    [/#./.test(rest), "fragments are not permitted in the URL"],
    [/^[^#]*\?[^#]/.test(rest), "query parameters are not permitted in the URL"],
  ];
  return problems.flatMap(([is, detail]) => (is ? [fieldInvalid(path, url, detail)] : []));
}

function serviceErrors(
  path: string,
  { name, namespace, path: urlPath = "", port = 443 }: NonNullable<WebhookClientConfig["service"]>,
): FieldError[] {
  const found: FieldError[] = [];
  // Upstream confuses the two, and names the field that is there.
  if (!name) found.push(fieldRequired(fieldChild(path, "namespace")));
  if (!namespace) found.push(fieldRequired(fieldChild(path, "name")));
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    found.push(
      fieldInvalid(
        fieldChild(path, "port"),
        port,
        "port is not valid: must be between 1 and 65535, inclusive",
      ),
    );
  }
  if (urlPath === "" || urlPath === "/") return found;
  const here = fieldChild(path, "path");
  const say = (detail: string) => found.push(fieldInvalid(here, urlPath, detail));
  if (urlPath === "//") {
    say("segment[0] may not be empty");
    return found;
  }
  if (!urlPath.startsWith("/")) say("must start with a '/'");
  urlPath
    .slice(1)
    .replace(/\/$/, "")
    .split("/")
    .forEach((segment, i) => {
      if (segment === "") say(`segment[${i}] may not be empty`);
      else isDNS1123Subdomain(segment).forEach((problem) => say(`segment[${i}]: ${problem}`));
    });
  return found;
}
