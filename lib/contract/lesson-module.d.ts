/** The page provides this module to a course's own components. */
declare module "@reconcile/lesson" {
  /** The language of the reader's page. */
  export function useLocale(): "en" | "zh";

  /**
   * The URL for `lesson:<id>`, `lab:<id>` or a path such as `/en/course`, which also works in an
   * export. An element's `href` or `src` does not need it.
   */
  export function siteUrl(path: string): string;
}

declare module "*?raw" {
  const text: string;
  export default text;
}
