import { usePathname } from "next/navigation";
import { pagePath } from "@/lib/browser/site-url";

/** The current page's path, such as `/en/about`. Unlike `usePathname`, it omits a static site's folder. */
export function usePagePath(): string {
  return pagePath(usePathname());
}
