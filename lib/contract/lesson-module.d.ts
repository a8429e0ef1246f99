/** The page provides this module to a course's own components. */
declare module "@reconcile/lesson" {
  /** The language of the reader's page. */
  export function useLocale(): "en" | "zh";
}
