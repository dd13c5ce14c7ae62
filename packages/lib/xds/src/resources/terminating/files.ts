import type { TerminatedService, TerminatingGatewayState } from '@tribune/mesh';
import { resourceName } from '@tribune/model';
import type { Message } from '../message';
import { secretNamed } from '../secrets';
import { clientTls } from '../tls';

/** The service may have any kind of name in its certificate. */
const NAME_TYPES = ['URI', 'DNS', 'EMAIL', 'IP_ADDRESS'];

const certificateName = (service: string): string => `${resourceName(service)}-cert`;
const authorityName = (service: string): string => `${resourceName(service)}-ca`;

/** TLS to a service outside of the mesh, with the certificates that the gateway's entry names. */
export function tlsToService(
  { service, link }: TerminatedService,
  state: TerminatingGatewayState,
): Message | undefined {
  const { CAFile, SNI } = link;
  if (CAFile === '') return undefined;
  const authority = secretNamed(authorityName(service), state);
  const names = NAME_TYPES.map((sanType) => ({ sanType, matcher: { exact: SNI } }));
  const common = {
    tlsParams: {},
    tlsCertificateSdsSecretConfigs: hasCertificate(link) ? [secretNamed(certificateName(service), state)] : undefined,
    ...(SNI === ''
      ? { validationContextSdsSecretConfig: authority }
      : {
          combinedValidationContext: {
            defaultValidationContext: { matchTypedSubjectAltNames: names },
            validationContextSdsSecretConfig: authority,
          },
        }),
  };
  return clientTls(common, SNI || undefined);
}

const hasCertificate = ({ CertFile, KeyFile }: TerminatedService['link']): boolean => CertFile !== '' && KeyFile !== '';

/** Files on the machine of the gateway. Envoy reads them again when another file takes their place, but only those that secrets name. */
export function fileSecrets({ service, link }: TerminatedService): readonly Message[] {
  const { CAFile, CertFile, KeyFile } = link;
  if (CAFile === '') return [];
  const tlsCertificate = { certificateChain: { filename: CertFile }, privateKey: { filename: KeyFile } };
  return [
    { name: authorityName(service), validationContext: { trustedCa: { filename: CAFile } } },
    ...(hasCertificate(link) ? [{ name: certificateName(service), tlsCertificate }] : []),
  ];
}
