import type { Instance } from './instance';

/** With their names, if they have some. */
export function portTexts({ Port, Ports }: Instance['Service']): readonly string[] {
  if (Ports?.length) return Ports.map((one) => `${one.Name}: ${one.Port}`);
  return Port ? [String(Port)] : [];
}

/** The ports beside the default one, as the mesh calls them: `api:admin`. */
export function portServices(instances: readonly Instance[]): readonly string[] {
  const names = instances.flatMap(({ Service: { Service, Ports } }) =>
    (Ports ?? []).filter(({ Default }) => !Default).map(({ Name }) => `${Service}:${Name}`),
  );
  return [...new Set(names)].sort();
}
