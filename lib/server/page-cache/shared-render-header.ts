/**
 * Marks the page cache's own render requests, and carries their nonce. It is removed from outside
 * requests.
 */
export const sharedRenderHeader = "x-reconcile-for-everybody";
