"use client";

import { usePathname } from "next/navigation";
import type { MouseEvent, ReactNode } from "react";
import { Link } from "../primitives/link";
import { runFragment } from "./run-fragment";

const signInOrUpPath = /^\/[^/]+\/sign-(in|up)$/;

/** Leads to the sign-in page, and from there back to the page one is reading. */
export function SignInLink({
  href,
  className,
  children,
}: {
  href: string;
  className?: string;
  children: ReactNode;
}) {
  const pathname = usePathname();
  const withReturnTo = (page: string) => `${href}?next=${encodeURIComponent(page)}`;
  // Only the browser knows the URL's query and fragment. The sign-in and sign-up pages pass their
  // own `next` on.
  const completeHref = (event: MouseEvent<HTMLAnchorElement>) => {
    const run = runFragment();
    const signIn = signInOrUpPath.test(pathname)
      ? `${href}${location.search}`
      : withReturnTo(`${pathname}${location.search}${run ? "" : location.hash}`);
    event.currentTarget.href = signIn + run;
  };
  return (
    <Link
      href={signInOrUpPath.test(pathname) ? href : withReturnTo(pathname)}
      className={className}
      onClickCapture={completeHref}
      onAuxClick={completeHref}
      onContextMenu={completeHref}
    >
      {children}
    </Link>
  );
}
