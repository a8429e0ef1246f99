/** The user that an image runs as: a number or a name, as the CRI reports it. */
export interface ImageUser {
  readonly uid?: number;
  readonly username?: string;
}

/** Reads the `User` of an image's configuration, `user` or `user:group`. All digits are a uid, anything else is a name. */
export function parseImageUser(user: string): ImageUser {
  const name = user.split(":")[0] ?? "";
  if (name === "") return {};
  return /^\d+$/.test(name) ? { uid: Number(name) } : { username: name };
}
