import { readCookie } from "@/lib/browser/cookies";
import {
  isSharedComputer,
  sharedComputerCookie,
  sharedComputerSeconds,
} from "@/lib/config/shared-computer";

export function isThisComputerShared(): boolean {
  return isSharedComputer(readCookie);
}

/** This cookie covers a sign-in that overtakes the response in which the server sets its own. */
export function setComputerShared(isShared: boolean): void {
  document.cookie = `${sharedComputerCookie}=1; path=/; samesite=lax; max-age=${isShared ? sharedComputerSeconds : 0}`;
}
