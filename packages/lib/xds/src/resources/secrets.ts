import type { CommonState, Trust, UpstreamTarget } from '@tribune/mesh';
import { resourceName } from '@tribune/model';
import type { Certificates } from './certificates';
import { adsSource } from './cluster/ads';
import { extension, type Message } from './message';
import { Variants } from './remembered';

/** PEM texts one behind the other. */
export const inline = (...pems: readonly string[]): Message => ({
  inlineString: pems.map((pem) => (pem.endsWith('\n') ? pem : `${pem}\n`)).join(''),
});

/**
 * Envoy gets what is renewed as secrets, which listeners and clusters name. A changed secret holds for new connections, while a
 * changed listener or cluster would end those that are open.
 */
export const secretNamed = (name: string, state: CommonState): Message => ({
  name: name + suffixOf(state),
  sdsConfig: adsSource(state),
});

/**
 * Envoy treats a secret with another fetch timeout as a new one, but asks for it only if its name is new, too. After a forced rotation,
 * new names make it end the connections that a former root has admitted.
 */
const suffixOf = ({ settings: { XdsFetchTimeoutMs: timeout }, forcedGeneration }: CommonState): string =>
  (timeout !== null && timeout >= 0 ? `~${timeout}ms` : '') + (forcedGeneration ? `~g${forcedGeneration}` : '');

/** Returns that suffix of a secret's name. */
export const suffixIn = (name: string): string => /(~\d+ms)?(~g\d+)?$/.exec(name)![0];

/** Gives the secrets the names that {@link secretNamed} refers to. */
export function asReferenced(all: readonly Message[], state: CommonState): readonly Message[] {
  const suffix = suffixOf(state);
  return suffix === ''
    ? all
    : all.map((one) => secrets.of(one, suffix, () => ({ ...one, name: String(one.name) + suffix })));
}

/** The certificate of a service. */
export const leafName = (service: string): string => `leaf~${resourceName(service)}`;
/** Whom a service lets connect, as far as certificates tell. */
export const callersName = (service: string): string => `callers~${resourceName(service)}`;
/** The roots of a cluster. Peers choose their trust domains themselves, so a peer goes by the name that it has here. */
export const rootsName = ({ peer, trustDomain }: Pick<UpstreamTarget, 'peer' | 'trustDomain'>): string =>
  `roots~${peer ?? trustDomain}`;

const secrets = new Variants<Message>();

export const leafSecrets = (certificates: Certificates): readonly Message[] =>
  [...certificates].map(([service, leaf]) =>
    secrets.of(leaf, service, () => ({
      name: leafName(service),
      tlsCertificate: { certificateChain: inline(leaf.certificate), privateKey: inline(leaf.privateKey) },
    })),
  );

export function rootsSecret(cluster: Trust & Pick<UpstreamTarget, 'peer'>): Message {
  const name = rootsName(cluster);
  return secrets.of(cluster.roots, name, () => ({ name, validationContext: { trustedCa: inline(...cluster.roots) } }));
}

/** Callers come from the own cluster, and from these peered ones. */
export const callersSecret = (service: string, own: Trust, peers: readonly Trust[] = []): Message => ({
  name: callersName(service),
  validationContext: peers.length === 0 ? { trustedCa: inline(...own.roots) } : trustOf([...peers, own]),
});

const VALIDATOR = 'envoy.extensions.transport_sockets.tls.v3.SPIFFECertValidatorConfig';

/** Each cluster decides about its own trust domain only. Of several with the same one, the last decides. */
function trustOf(clusters: readonly Trust[]): Message {
  const roots = new Map(clusters.map((one) => [one.trustDomain, one.roots]));
  const trustDomains = [...roots]
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, pems]) => ({ name, trustBundle: inline(...pems) }));
  return { customValidatorConfig: extension('envoy.tls.cert_validator.spiffe', VALIDATOR, { trustDomains }) };
}
