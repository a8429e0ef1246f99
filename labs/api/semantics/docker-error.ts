/** An error response from the Docker Engine, with an HTTP status and a message. */
export class DockerError extends Error {
  /** 404: there is no such container or image. 409: a conflict, such as a name that is taken. 500: the engine failed. */
  readonly statusCode: number;

  constructor(statusCode: number, message: string) {
    super(message);
    this.name = "DockerError";
    this.statusCode = statusCode;
  }
}
