import { isSharedComputer, sharedComputerCookie } from "@/lib/config/shared-computer";

const yearSeconds = 365 * 24 * 60 * 60;

export function isThisComputerShared(): boolean {
  return isSharedComputer(
    (name) => new RegExp(`(?:^|; )${name}=([^;]*)`).exec(document.cookie)?.[1],
  );
}

export function setComputerShared(isShared: boolean): void {
  document.cookie = `${sharedComputerCookie}=1; path=/; samesite=lax; max-age=${isShared ? yearSeconds : 0}`;
}
