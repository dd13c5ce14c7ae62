import { int, text, texts, toggle } from '../../flags/flag';
import { command } from '../command';
import { refuseExisting, savePem, validFor } from './pem-files';

export const caCreate = command({
  usage: 'tls ca create [options]',
  about: `  Create a new consul CA:

      $ tribune tls ca create
      ==> Saved consul-agent-ca.pem
      ==> Saved consul-agent-ca-key.pem`,
  api: 'none',
  flags: {
    'additional-name-constraint': texts(
      'Add name constraints for the CA. Results in rejecting certificates for other DNS than specified. Can be used multiple times. Only used in combination with -name-constraint.',
    ),
    'cluster-id': text(
      "ID of the Consul cluster. Sets the CA's URI with the SPIFFEID composed of the cluster ID and domain (specified by -domain or 'consul' by default).",
    ),
    'common-name': text('Common Name of CA. Defaults to Tribune Agent CA with its serial number.'),
    days: int('Number of days the CA is valid for. Defaults to 1825 days (approximately 5 years).', 1825),
    domain: text(
      'The DNS domain of the cluster that agents are configured with. Defaults to consul. It is also part of the names of the files. Additional domains can be passed with -additional-name-constraint.',
      'consul',
    ),
    'name-constraint': toggle(
      'Enables X.509 name constraints for the CA. If used, the CA only signs certificates for localhost and the domains specified by -domain and -additional-name-constraint. Defaults to false.',
    ),
  },
  async run({ flags, terminal }) {
    const { newPrivateKey, selfSign } = require('@tribune/formats/x509') as typeof import('@tribune/formats/x509');
    const certificateFile = `${flags.domain}-agent-ca.pem`;
    const keyFile = `${flags.domain}-agent-ca-key.pem`;
    for (const file of [certificateFile, keyFile]) refuseExisting(file);
    const privateKey = newPrivateKey();
    const validity = validFor(flags.days || 365);
    const name = flags['common-name'] || `Tribune Agent CA ${BigInt(`0x${validity.serialNumber}`)}`;
    const certificate = await selfSign(
      {
        ...validity,
        commonName: name,
        isAuthority: true,
        uris: flags['cluster-id'] === '' ? [] : [`spiffe://${flags['cluster-id']}.${flags.domain}`.toLowerCase()],
        permittedDomains: flags['name-constraint']
          ? [...flags['additional-name-constraint'], flags.domain, 'localhost']
          : [],
      },
      privateKey,
    );
    savePem(certificateFile, certificate, 'certificate', terminal);
    savePem(keyFile, privateKey, 'key', terminal);
    return 0;
  },
});
