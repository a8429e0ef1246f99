import * as classes from "./messages/class-errors";
import { en, zh } from "./messages/errors";

export type ProblemCode = keyof typeof en;

const statusOf: Record<ProblemCode, number> = {
  ...classes.status,
  "bad-request": 400,
  "nul-character": 400,
  "cross-site": 403,
  "not-found": 404,
  "sign-in-required": 401,
  "account-changed": 401,
  withheld: 403,
  forbidden: 403,
  "commands-outdated": 403,
  "too-large": 413,
  "too-many-requests": 429,
  "unknown-lab": 404,
  "wrong-files": 422,
  "draft-conflict": 412,
  "not-ready": 503,
  busy: 503,
  "database-broken": 503,
  "grading-broken": 503,
  "disk-full": 507,
  "backup-no-room": 507,
  "backups-would-vanish": 409,
  "registration-closed": 403,
  "email-domain": 403,
  "account-disabled": 403,
  "account-exists": 409,
  "no-such-account": 404,
  "own-account": 409,
  "reset-link-invalid": 410,
  "mail-off": 409,
  "mail-failed": 502,
  "email-invalid": 422,
  "email-taken": 409,
  "name-invalid": 422,
  "password-short": 422,
  "password-long": 422,
  "password-common": 422,
  "password-wrong": 403,
  "credentials-wrong": 401,
  "cookie-refused": 401,
  "admin-token-wrong": 403,
  "provider-failed": 502,
  "email-unverified": 403,
  "link-required": 409,
  "account-elsewhere": 409,
  internal: 500,
};

/** Something that a person or a program acts on: a stable code, put into words at the edge. */
export class Problem extends Error {
  readonly code: ProblemCode;
  /** HTTP status that goes with the code. */
  readonly status: number;
  /** What a program needs besides the code, such as `retryAfter` in seconds. */
  readonly details: Readonly<Record<string, unknown>>;

  readonly text: { readonly en: string; readonly zh: string };

  /** @param text replaces the code's own words, where the cause is known more exactly */
  constructor(
    code: ProblemCode,
    details: Readonly<Record<string, unknown>> = {},
    text: Problem["text"] = { en: en[code], zh: zh[code] },
  ) {
    super(text.en);
    this.name = "Problem";
    this.code = code;
    this.status = statusOf[code];
    this.details = details;
    this.text = text;
  }
}
