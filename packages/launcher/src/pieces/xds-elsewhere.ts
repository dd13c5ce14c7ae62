import { DISCOVERY_SERVICE, openClient, type ChannelSettings, type RelayOptions } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import type { Component } from '../components/component';

/** What configures Envoy proxies for a piece. */
export interface Xds {
  readonly components: readonly Component[];
  /** Undefined: nothing does. */
  readonly relay: RelayOptions | undefined;
  reload?(next: CompositionInput['config']): void;
  close(): void;
}

export function xdsElsewhere(settings: ChannelSettings | undefined): Xds {
  let opened: ReturnType<typeof openClient> | undefined;
  const relay = settings && { client: () => (opened ??= openClient(DISCOVERY_SERVICE, settings)) };
  return { components: [], relay, close: () => opened?.close() };
}
