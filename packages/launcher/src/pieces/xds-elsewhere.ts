import { DISCOVERY_SERVICE, openClient, type ChannelSettings, type RelayOptions } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import type { Component } from '../components/component';
import { securityAt } from '../composition/piece-channel';

/** What configures Envoy proxies for a piece. */
export interface Xds {
  readonly components: readonly Component[];
  /** Undefined: nothing does. */
  readonly relay: RelayOptions | undefined;
  reloadCertificates?(): void;
  close(): void;
}

/** @param settings those of another process that does it, if there is one */
export function xdsElsewhere(settings: ChannelSettings | undefined): Xds {
  let opened: ReturnType<typeof openClient> | undefined;
  const relay = settings && { client: () => (opened ??= openClient(DISCOVERY_SERVICE, settings)) };
  return { components: [], relay, close: () => opened?.close() };
}

/** Returns who configures proxies according to the flags of a program. */
export function proxiesOfProgram({ config, security }: CompositionInput): ChannelSettings | undefined {
  const address = config.pieces.program!.proxiesAt;
  return address === '' ? undefined : { address, security: securityAt(config, security, address) };
}
