import { DISCOVERY_SERVICE, openClient, type RelayOptions } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import type { Component } from '../components/component';
import { securityAt } from './piece-channel';

/** What configures Envoy proxies for a piece. */
export interface Xds {
  readonly components: readonly Component[];
  /** Undefined: nothing does. */
  readonly relay: RelayOptions | undefined;
  reloadCertificates?(): void;
  close(): void;
}

/** @param address of another process that does it; '' for none */
export function xdsElsewhere({ config, security }: CompositionInput, address: string): Xds {
  let opened: ReturnType<typeof openClient> | undefined;
  const client = () =>
    (opened ??= openClient(DISCOVERY_SERVICE, { address, security: securityAt(config, security, address) }));
  return { components: [], relay: address === '' ? undefined : { client }, close: () => opened?.close() };
}
