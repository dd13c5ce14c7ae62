import { DISCOVERY_SERVICE, openClient, type ChannelSettings, type RelayOptions } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import type { Component } from '../components/component';
import { securityAt } from '../composition/piece-channel';
import { channelTo } from './piece-routes';

/** What configures Envoy proxies for a piece. */
export interface Xds {
  readonly components: readonly Component[];
  /** Undefined: nothing does. */
  readonly relay: RelayOptions | undefined;
  reload?(next: CompositionInput['config']): void;
  close(): void;
}

/** Returns where the process is that configures proxies for this one, if there is any. */
export function proxiesAt(input: CompositionInput): ChannelSettings | undefined {
  const { config, security } = input;
  const address = config.pieces.proxiesAt;
  if (address === undefined) return channelTo(input, 'raft-core');
  return address === '' ? undefined : { address, security: securityAt(config, security, address) };
}

export function xdsElsewhere(settings: ChannelSettings | undefined): Xds {
  let opened: ReturnType<typeof openClient> | undefined;
  const relay = settings && { client: () => (opened ??= openClient(DISCOVERY_SERVICE, settings)) };
  return { components: [], relay, close: () => opened?.close() };
}
