import { readerCookieName } from "@/lib/progress/client/page-owner";
import { readerKey, trackKey } from "@/lib/progress/client/reader";
import { accountNameId } from "@/lib/ui/shell/account-menu";
import { themeScript } from "@/lib/ui/theme/theme";

// Every visitor gets the same HTML. These inline scripts adapt it to the visitor before the first
// paint, so that nothing jumps afterward. In them, `d` is the root element's dataset.

/** Sets `s` to the session, which `S()` reads again, and `r` to the stored reader. A static site has no session, and its keys start with its folder, `p`. */
const readReader = `const x=globalThis.reconcileStaticSite,f=x?new URL(x.root,location.href).pathname:"/",p=f==="/"?"":f+":",S=()=>x?"":/(?:^|; )${readerCookieName}=([^;]+)/.exec(document.cookie)?.[1]??"",s=S();let r;try{r=JSON.parse(localStorage.getItem(p+"${readerKey}"))}catch{}`;

/** `data-account` holds the signed-in user's name, or "" until the browser has fetched it. */
const markAccount = `if(s){if(r?.session!==s)r={session:s,viewer:{name:""}};if(r.viewer!==null)d.account=r.viewer?.name??""}`;

/** `data-returning` follows the same rule as `isReturning` in _home/returning.client.tsx. */
const markReturning = `if(r?.session===s&&[r.lessons,Object.keys(r.evidence??{}),r.lab].some(l=>l?.length))d.returning=""`;

/** `data-track` holds the chosen track's id, for _tracks/on-tracks.tsx. It follows a choice in any tab. */
const markTrack = `const t=()=>{try{d.track=localStorage.getItem(p+"${trackKey}")??(k=>k?.session===S()&&k.chosenTrack?.id||"")(JSON.parse(localStorage.getItem(p+"${readerKey}")))}catch{}};t();addEventListener("storage",t);addEventListener("pageshow",t);`;

export const headScript = `${themeScript}{const d=document.documentElement.dataset;${readReader}${markTrack}${markAccount}${markReturning}}`;

/** Fills in the account's name. It is placed right after the menu, which is rendered without it. */
export const nameScript = `document.getElementById("${accountNameId}").textContent=document.documentElement.dataset.account??""`;
