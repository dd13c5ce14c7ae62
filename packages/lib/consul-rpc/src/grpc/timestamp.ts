/** A time of JSON as a message of Protobuf. */
export function timestampOf(text: string): object {
  const ms = Date.parse(text);
  return { seconds: Math.floor(ms / 1_000), nanos: (ms % 1_000) * 1e6 };
}
