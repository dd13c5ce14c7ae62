import type { ServiceInstance } from '@tribune/model';
import type { OwnHosts } from '../own-hosts';
import type { ProxySettings } from '../registration/settings';

/** An address on which a gateway accepts connections. */
export interface GatewayBinding {
  /** `default`, or as the settings or the registration call it. */
  readonly name: string;
  readonly address: string;
  readonly port: number;
}

/** Each address once, in the order of their names. */
export function gatewayBindings(
  { address, port, taggedAddresses }: ServiceInstance,
  settings: ProxySettings,
  { any }: OwnHosts,
): readonly GatewayBinding[] {
  const tagged = settings.EnvoyGatewayBindTaggedAddresses ? Object.entries(taggedAddresses ?? {}) : [];
  const chosen = Object.entries(settings.EnvoyGatewayBindAddresses ?? {});
  const all = [
    ...(settings.EnvoyGatewayNoDefaultBind ? [] : [{ name: 'default', address: address || any, port }]),
    ...tagged.map(([name, one]) => ({ name, address: one.address, port: one.port })),
    ...chosen.map(([name, { Address, Port }]) => ({ name, address: Address, port: Port })),
  ].sort((a, b) => (a.name < b.name ? -1 : 1));
  const isFirst = (one: GatewayBinding, place: number): boolean =>
    all.findIndex((other) => other.address === one.address && other.port === one.port) === place;
  return all.filter(isFirst);
}
