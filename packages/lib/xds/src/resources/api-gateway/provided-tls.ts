import type { ApiGatewayListener, ApiGatewayState, ListenerCertificate } from '@tribune/mesh';
import { listenerTls, secretTls } from '../ingress/listener-tls';
import type { Message } from '../message';
import { inline, secretNamed } from '../secrets';
import { serverTls, tlsParameters } from '../tls';

/** Encrypts connections with a certificate that an operator provides. */
export interface ProvidedTls {
  readonly name: string;
  /** Empty: for all that no other certificate is for. */
  readonly hosts: readonly string[];
  readonly tls: Message;
}

/** One for each certificate of a listener. For all other hosts, there is its single certificate, else the gateway's own. */
export function providedTls(one: ApiGatewayListener, state: ApiGatewayState): readonly ProvidedTls[] {
  const ofServices = one.secrets.map(({ hosts, ...secret }, place) => ({
    ...{ name: `service-sds-${place}`, hosts },
    tls: secretTls(secret, one.protocol, one.tls?.parameters),
  }));
  if (one.tls?.secret)
    return [...ofServices, { name: 'sds', hosts: [], tls: listenerTls(one.tls, one.protocol, state)! }];
  const files = one.certificates.filter(({ source }) => source === 'file');
  const inlined = one.certificates.filter(({ source }) => source === 'inline');
  const isSingle = inlined.length === 1 && files.length === 0;
  const needsOwn = one.tls && !isSingle && files.length === 0 && inlined.length + ofServices.length > 0;
  return [
    ...ofServices,
    ...(files.length > 0 ? [{ name: 'file-system-certificates', hosts: [], tls: tlsWith(files, one, state) }] : []),
    ...inlined
      .filter(({ hosts }) => isSingle || hosts.length > 0)
      .map((each) => ({ name: each.name, hosts: isSingle ? [] : each.hosts, tls: tlsWith([each], one, state) })),
    ...(needsOwn ? [{ name: 'default', hosts: [], tls: listenerTls(one.tls, one.protocol, state)! }] : []),
  ];
}

/** Envoy chooses among several by the name of the host. */
const tlsWith = (used: readonly ListenerCertificate[], one: ApiGatewayListener, state: ApiGatewayState): Message =>
  serverTls(
    {
      tlsParams: tlsParameters(one.tls?.parameters),
      tlsCertificateSdsSecretConfigs: used.map((each) => secretNamed(secretName(each), state)),
    },
    { protocol: one.protocol, needsClientCertificate: false },
  );

/** Files have the name of their entry, as in Consul. */
const secretName = ({ source, name }: ListenerCertificate): string => (source === 'file' ? name : `inline~${name}`);

/** The certificates that operators provide, as texts or as files on the machine of the gateway, which Envoy watches. */
export const providedSecrets = ({ certificates }: ApiGatewayListener): readonly Message[] =>
  certificates.map((one) => {
    const content = (text: string): Message => (one.source === 'file' ? { filename: text } : inline(text));
    const tlsCertificate = { certificateChain: content(one.certificate), privateKey: content(one.privateKey) };
    return { name: secretName(one), tlsCertificate };
  });
