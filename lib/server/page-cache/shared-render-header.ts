/** Marks the server's own requests for pages that everybody gets, and holds their nonce. What comes from outside is not believed. */
export const sharedRenderHeader = "x-reconcile-for-everybody";
