/** The lowest and highest score that a plugin may give after normalizing. */
export const maxNodeScore = 100;
export const minNodeScore = 0;
