import { isStaticSite, siteUrl } from "@/lib/browser/site-url";
import { Listeners } from "@/lib/browser/store";

const requests = new Listeners<[href: string]>();

/** Opens a page of this site from a button or a form. Unlike `router.push`, it shows that the page is loading. */
export function openPage(href: string): void {
  // A static site has no router.
  if (isStaticSite()) location.assign(siteUrl(href));
  else requests.notify(href);
}

/** `SoftNavigation` carries the requests out, because their sender may unmount before the page arrives. */
export const onOpenPage: typeof requests.subscribe = requests.subscribe;
