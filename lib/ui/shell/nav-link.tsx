"use client";

import type { ReactNode } from "react";
import { Link } from "../primitives/link";
import { usePagePath } from "./use-page-path";

/** A link of the main navigation; it says when its page, or one below it, is the one being read. */
export function NavLink({
  href,
  also = [],
  except,
  className,
  children,
}: {
  href: string;
  also?: readonly string[];
  /** A page below these paths that has a link of its own, which also covers the pages below it. */
  except?: string;
  className?: string;
  children: ReactNode;
}) {
  const pathname = usePagePath();
  const below = [href, ...also].some(
    (path) => path !== "/" && pathname.startsWith(`${path}/`) && path.split("/").length > 2,
  );
  const isExcepted = except !== undefined && `${pathname}/`.startsWith(`${except}/`);
  const current = pathname === href ? "page" : below && !isExcepted ? "true" : undefined;
  return (
    <Link href={href} aria-current={current} className={className}>
      {children}
    </Link>
  );
}
