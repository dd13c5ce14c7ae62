import type { PieceName } from '@tribune/config';
import { holdsWithin } from '@tribune/platform';
import type { ChannelSettings } from '@tribune/protocol';
import { RoutedChannel } from '@tribune/protocol/node';
import type { CompositionInput } from '../composition/composition';
import { settingsAt } from '../composition/piece-channel';

/** Returns the settings of a client whose calls go to a current instance of a component in another process. */
export function channelTo(input: CompositionInput, name: PieceName): ChannelSettings {
  const { config, node, ports } = input;
  if (config.pieces.node.isPublicGateway) return settingsAt(input, name, config.pieces.addresses[name]);
  const settingsOf = (address: string): ChannelSettings => settingsAt(input, name, address);
  const channel = new RoutedChannel({ name, addresses: () => node.addressesOf(name), settingsOf }, ports.clock);
  node.follow(() => channel.refresh());
  return channel.settings;
}

/** Returns the same API, whose methods first wait for `condition`, except for those that `isImmediate` names. */
export function waitingFor<T extends object>(
  api: T,
  condition: () => Promise<unknown>,
  isImmediate: (method: string) => boolean,
): T {
  return new Proxy(api, {
    get(target, key: keyof T & string) {
      const member: unknown = target[key];
      if (typeof member !== 'function') return member;
      const call = member.bind(target) as (...args: unknown[]) => unknown;
      return isImmediate(key) ? call : (...args: unknown[]) => condition().then(() => call(...args));
    },
  });
}

/** Lets the requests of clients wait for a component that is being replaced, as they wait for a leader. */
export function heldDuringReplacement<T extends object>(input: CompositionInput, name: PieceName, api: T): T {
  const { config, node, ports } = input;
  if (!config.pieces.here.includes('catalog-api')) return api;
  const isDecided = (): boolean =>
    node.addressesOf(name).length > 0 ||
    node.components().some(({ kind, state }) => kind === name && state === 'missing');
  const replaced = (): Promise<boolean> =>
    holdsWithin(isDecided, (changed) => node.follow(changed), ports.clock, config.keys.performance.rpc_hold_timeout);
  return waitingFor(api, replaced, (method) => ['watch', 'queries', 'ownKeys', 'close'].includes(method));
}
