export const encodeCredentials =
  "has a special character in its user name or password. Percent-encode it: # is %23, / is %2F, ? is %3F, % is %25, \\ is %5C, a space is %20";

/**
 * Whether a URL's host ends before its password does. In `smtp://ada:25#x@mail.example.org` the host is `ada` and the port 25,
 * and the URL is valid.
 */
export function cutsCredentialsShort(url: string): boolean {
  const [, host = "", path = "", query = "", fragment = ""] =
    /^\w+:\/\/([^/?#]*)([^?#]*)([^#]*)(.*)$/s.exec(url) ?? [];
  if (`${path}${fragment}`.includes("@")) return true;
  if (fragment !== "" && /pass(word)?=[^&]*$/.test(query)) return true;
  // An @ is in order in the value of a parameter, such as ?user=ada@example.org.
  const afterHost = /(^[^:]*|:\d+|\])$/.test(host.split("@").at(-1) ?? "");
  return query
    .slice(1)
    .split("&")
    .some((pair) => pair.includes("@") && !(afterHost && /^[a-z][\w.]*=/i.test(pair)));
}

/** Nodemailer also takes a backslash for a slash, and fails on a % that begins no escape. */
export function mailCredentialsAreWhole(url: string): boolean {
  const credentials = url.slice(0, url.lastIndexOf("@") + 1);
  try {
    decodeURIComponent(credentials);
  } catch {
    return false;
  }
  return !cutsCredentialsShort(url) && !credentials.includes("\\");
}
