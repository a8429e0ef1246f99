/** The launcher of earlier releases. It is now scripts/reconcile.mjs. */
import "./reconcile.mjs";
