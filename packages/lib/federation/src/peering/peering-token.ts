import { X509Certificate } from 'node:crypto';
import { parseJson } from '@tribune/http-api';
import { splitHostPort } from '@tribune/platform';
import type { PeerContact } from './peering';

/** What an operator carries from one cluster to the other: base64 of this as JSON. */
export interface PeeringToken {
  readonly CA: readonly string[] | null;
  readonly ManualServerAddresses: readonly string[] | null;
  readonly ServerAddresses: readonly string[] | null;
  readonly ServerName: string;
  readonly PeerID: string;
  readonly EstablishmentSecret: string;
  readonly Remote: { readonly Partition: string; readonly Datacenter: string };
}

export const encodePeeringToken = (token: PeeringToken): string =>
  Buffer.from(JSON.stringify(token)).toString('base64');

/** Throws an error with Consul's text for a token that cannot be used. */
export function decodePeeringToken(text: string): PeeringToken {
  const token = parseJson(Buffer.from(text, 'base64').toString('latin1')) as unknown as Partial<PeeringToken> | null;
  if (typeof token !== 'object' || token === null) throw new Error('the peering token is no JSON object');
  const addresses = [...(token.ManualServerAddresses ?? []), ...(token.ServerAddresses ?? [])];
  for (const certificate of token.CA ?? []) checkCertificate(certificate);
  if (addresses.length === 0) throw new Error('peering token server addresses value is empty');
  for (const address of addresses) checkAddress(address);
  if (token.CA?.length && !token.ServerName) throw new Error('peering token server name value is empty');
  if (!token.PeerID) throw new Error('peering token peer ID value is empty');
  return {
    ServerName: '',
    EstablishmentSecret: '',
    Remote: { Partition: '', Datacenter: '' },
    ...token,
  } as PeeringToken;
}

export const contactOf = ({ CA, ManualServerAddresses, ServerAddresses, ServerName }: PeeringToken): PeerContact => ({
  addresses: ManualServerAddresses?.length ? ManualServerAddresses : (ServerAddresses ?? []),
  authorities: CA ?? [],
  serverName: ServerName,
  ...(ManualServerAddresses?.length && { isFixed: true }),
});

function checkCertificate(pem: string): void {
  try {
    new X509Certificate(pem);
  } catch (error) {
    throw new Error(`peering token invalid CA: ${(error as Error).message}`, { cause: error });
  }
}

function checkAddress(address: string): void {
  const port = splitHostPort(address)?.port ?? 0;
  if (port < 1 || port > 65_535) throw new Error(`${address} is not a valid peering server address`);
}
