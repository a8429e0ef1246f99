import { readerCookieName } from "@/lib/progress/client/page-owner";
import { readerKey } from "@/lib/progress/client/reader";
import { accountNameId } from "@/lib/ui/shell/account-menu";
import { themeScript } from "@/lib/ui/theme/theme";

// Pages are the same for everybody. These scripts of theirs run before anything is drawn, so that nothing jumps afterwards.

/** Sets `s` to the session and `r` to the stored reader. A static site has no session, and its keys start with its folder. */
const readReader = `const x=globalThis.reconcileStaticSite,f=x?new URL(x.root,location.href).pathname:"/",s=x?"":/(?:^|; )${readerCookieName}=([^;]+)/.exec(document.cookie)?.[1]??"";let r;try{r=JSON.parse(localStorage.getItem((f==="/"?"":f+":")+"${readerKey}"))}catch{}`;

/** `data-account` holds the signed-in user's name, or "" until the browser has fetched it. */
const markAccount = `if(s){if(r?.session!==s)r={session:s,viewer:{name:""}};if(r.viewer!==null)d.account=r.viewer?.name??""}`;

/** `data-returning` follows the same rule as `isReturning` in _home/returning.client.tsx. */
const markReturning = `if(r?.session===s&&[r.lessons,r.passed,r.stages,r.lab].some(l=>l?.length))d.returning=""`;

export const headScript = `${themeScript}{const d=document.documentElement.dataset;${readReader}${markAccount}${markReturning}}`;

/** After the account's menu, which does not know its name yet. */
export const nameScript = `document.getElementById("${accountNameId}").textContent=document.documentElement.dataset.account??""`;
