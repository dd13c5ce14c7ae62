/** JSON with exact integers. */
export type JsonValue = null | boolean | number | bigint | string | readonly JsonValue[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: JsonValue;
}

export const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** Reads a free-form `Config` map as Consul does: the exact name wins, and otherwise letter case does not matter. */
export function settingIn<T>(config: Readonly<Record<string, T>> | null | undefined, name: string): T | undefined {
  if (!config || Object.hasOwn(config, name)) return config?.[name];
  const wanted = name.toLowerCase();
  return Object.entries(config).find(([key]) => key.toLowerCase() === wanted)?.[1];
}
