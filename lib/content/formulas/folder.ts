/** The URL path of KaTeX's styles and fonts. Each version has a folder, so browsers can cache it. */
export const formulasFolder = "/_reconcile/formulas";
