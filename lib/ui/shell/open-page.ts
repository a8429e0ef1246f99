import { Listeners } from "@/lib/browser/store";

const requests = new Listeners<[href: string]>();

/** Opens a page of this site from a button or a form. Unlike `router.push`, it shows that the page is loading. */
export const openPage: (href: string) => void = requests.notify;

/** `SoftNavigation` carries the requests out, because their sender may unmount before the page arrives. */
export const onOpenPage: typeof requests.subscribe = requests.subscribe;
