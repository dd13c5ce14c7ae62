/** The release stops, and the message tells the user why. */
export class ReleaseError extends Error {}

export function check(condition, message) {
  if (!condition) throw new ReleaseError(message);
}
