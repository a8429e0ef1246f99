import type { ComponentProps } from "react";
import { siteUrl } from "@/lib/browser/site-url";

/**
 * A link to a page of this site in the same language: followed without loading the document anew (see shell/soft-navigation), and
 * like any other link until the script has loaded. Nothing is fetched ahead: every page is made for its reader.
 */
export function Link({ children, href, ...rest }: ComponentProps<"a"> & { href: string }) {
  return (
    <a {...rest} href={siteUrl(href)} data-soft="">
      {children}
    </a>
  );
}
