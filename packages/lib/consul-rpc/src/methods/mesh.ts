import { X509Certificate } from 'node:crypto';
import { freeChain } from '@tribune/consul-data/forms';
import type { AuthorityApi } from '@tribune/protocol';
import {
  caSignRequest,
  discoveryChainRequest,
  discoveryChainResponse,
  indexedCARoots,
  indexedIntentionMatches,
  intentionQueryRequest,
  issuedCert,
} from '../structures/mesh';
import { dcSpecificRequest } from '../structures/catalog';
import { method, read, type Methods } from './method';

/** Where the identity in a certificate names what it belongs to. */
const IDENTITIES = [
  { pattern: /\/svc\/([^/]+)$/, name: 'Service', uri: 'ServiceURI' },
  { pattern: /\/agent\/client\/dc\/[^/]+\/id\/([^/]+)$/, name: 'Agent', uri: 'AgentURI' },
  { pattern: /\/gateway\/(mesh)\/dc\/[^/]+$/, name: 'Kind', uri: 'KindURI' },
] as const;

/** A certificate as agents keep it. */
export function issuedRecord(pem: string, index: number): object {
  const certificate = new X509Certificate(pem);
  const uri = /URI:([^,\s]+)/.exec(certificate.subjectAltName ?? '')?.[1] ?? '';
  const identity = IDENTITIES.flatMap(({ pattern, name, uri: uriName }) => {
    const found = pattern.exec(uri)?.[1];
    if (found === undefined) return [];
    return [{ [name]: name === 'Kind' ? 'mesh-gateway' : decodeURIComponent(found), [uriName]: uri }];
  });
  return {
    ...identity[0],
    SerialNumber: certificate.serialNumber.toLowerCase().match(/../g)?.join(':'),
    CertPEM: pem,
    ValidAfter: new Date(certificate.validFrom).toISOString(),
    ValidBefore: new Date(certificate.validTo).toISOString(),
    CreateIndex: index,
    ModifyIndex: index,
  };
}

interface Named {
  readonly Name: string;
}

/** What agents need to configure their proxies. */
export const meshMethods = (authority: AuthorityApi): Methods => ({
  'ConnectCA.Roots': read(
    dcSpecificRequest,
    indexedCARoots,
    () => ({ path: ['connect', 'ca', 'roots'] }),
    (roots: object) => roots,
  ),
  'ConnectCA.Sign': method(caSignRequest, issuedCert, async ({ CSR, Token }, { state }) =>
    issuedRecord(await authority.signRequest(CSR, Token), state.revision),
  ),
  'Intention.Match': read(
    intentionQueryRequest,
    indexedIntentionMatches,
    ({ Match }) => ({
      path: ['connect', 'intentions', 'match'],
      query: { by: Match?.Type, name: Match?.Entries?.map(({ Name }: Named) => Name) },
    }),
    (found: Readonly<Record<string, readonly object[] | null>>, { Match }, guard) => ({
      Matches: Match?.Entries?.map(({ Name }: Named) => guard.kept(found[Name])),
    }),
  ),
  'DiscoveryChain.Get': read(
    discoveryChainRequest,
    discoveryChainResponse,
    ({ Name, EvaluateInDatacenter, OverrideConnectTimeout, OverrideProtocol, OverrideMeshGateway }) => ({
      method: 'POST',
      path: ['discovery-chain', Name],
      query: { 'compile-dc': EvaluateInDatacenter },
      body: {
        ...(OverrideConnectTimeout !== '0s' && { OverrideConnectTimeout }),
        ...(OverrideProtocol !== '' && { OverrideProtocol }),
        ...(OverrideMeshGateway.Mode !== '' && { OverrideMeshGateway }),
      },
    }),
    (answer: Parameters<typeof freeChain>[0], { Name }, guard) =>
      freeChain(guard.checked(answer, `The discovery chain of ${Name}`)),
  ),
});
