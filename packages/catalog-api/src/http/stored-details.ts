/** These functions convert the details of an instance in a stored response. */
import type { ServiceAddress } from '@tribune/model';
import type { Details } from '@tribune/replica';

interface Printed {
  readonly Meta?: Details['meta'];
  readonly TaggedAddresses?: Readonly<Record<string, { readonly Address: string; readonly Port: number }>> | null;
  readonly Weights?: { readonly Passing: number; readonly Warning: number } | null;
  readonly Ports?: readonly { readonly Name: string; readonly Port: number; readonly Default: boolean }[] | null;
}

const mapped = <From, To>(map: Readonly<Record<string, From>>, convert: (one: From) => To): Record<string, To> =>
  Object.fromEntries(Object.entries(map).map(([name, one]) => [name, convert(one)]));

/** @param prefix what the names of the instance's fields begin with */
export function detailsIn(record: Readonly<Record<string, unknown>>, prefix: string): Details {
  const field = <Name extends keyof Printed>(name: Name): Printed[Name] => record[prefix + name] as Printed[Name];
  const weights = field('Weights') ?? undefined;
  return {
    meta: field('Meta'),
    taggedAddresses: mapped(field('TaggedAddresses') ?? {}, ({ Address, Port }) => ({ address: Address, port: Port })),
    weights: weights && { passing: weights.Passing, warning: weights.Warning },
    ports: field('Ports')?.map(({ Name, Port, Default }) => ({ name: Name, port: Port, isDefault: Default })),
  };
}

export function printedDetails({ meta, taggedAddresses, weights, ports }: Details): Printed {
  const addresses = (taggedAddresses ?? undefined) as Readonly<Record<string, ServiceAddress>> | undefined;
  return {
    Meta: meta,
    TaggedAddresses: addresses && mapped(addresses, ({ address, port }) => ({ Address: address, Port: port })),
    Weights: weights && { Passing: weights.passing, Warning: weights.warning },
    Ports: ports?.map(({ name, port, isDefault }) => ({ Name: name, Port: port, Default: isDefault })),
  };
}
