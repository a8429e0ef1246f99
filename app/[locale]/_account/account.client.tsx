"use client";

import { useLayoutEffect, type ReactNode } from "react";
import { useViewer } from "@/lib/progress/client/use-reader";
import { AccountMenu } from "@/lib/ui/shell/account-menu";

/**
 * The signed-in user's menu. The page is the same for everybody, so until this runs, the scripts in
 * `first-paint.ts` decide whether the menu is shown.
 */
export function Account({
  label,
  icon,
  children,
}: {
  label: string;
  icon: ReactNode;
  children: ReactNode;
}) {
  const viewer = useViewer();
  useLayoutEffect(() => {
    const { dataset } = document.documentElement;
    if (viewer) dataset.account = viewer.name;
    else if (viewer === null) delete dataset.account;
  }, [viewer]);
  return (
    <AccountMenu label={label} name={viewer?.name ?? ""} icon={icon}>
      {children}
    </AccountMenu>
  );
}
