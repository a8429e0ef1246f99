/** Every plain object inherits properties with these names, so it cannot stand in for a map. */
export const inheritedNames = ["constructor", "toString", "__proto__"] as const;
