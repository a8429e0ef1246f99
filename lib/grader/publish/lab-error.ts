/** A lab that cannot be published. The message says which and why. */
export class LabError extends Error {}
