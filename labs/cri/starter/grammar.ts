/** Patterns for the parts of an image reference (distribution/reference, regexp.go). Given. */

const label = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?";

/** A registry host with an optional port: `quay.io`, `localhost:5000`, `[::1]:5000`. */
export const domainPattern = new RegExp(
  `^(?:${label}(?:\\.${label})*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?$`,
);

const word = "[a-z0-9]+(?:(?:[._]|__|-+)[a-z0-9]+)*";

/** Lowercase components separated by slashes, such as `library/nginx`. */
export const pathPattern = new RegExp(`^${word}(?:/${word})*$`);

/** The maximum length of a path. */
export const mostPathCharacters = 255;

export const tagPattern = /^\w[\w.-]{0,127}$/;

/** SHA-256 is the only algorithm in use. */
export const digestPattern = /^sha256:[a-f0-9]{64}$/;
