import { readOptions } from '@tribune/formats/options';
import { silentLogger } from '@tribune/platform';
import { serviceSecurity, tlsSettingsOf, tlsSpecs } from './service-security';

const settings = (...argv: string[]) => tlsSettingsOf(readOptions(tlsSpecs, argv, {}));

test('to check names implies TLS', () => {
  expect(settings('--tls-verify-server-hostname=true')).toMatchObject({ verifyOutgoing: true });
});

test('wrong flags are refused', () => {
  expect(() => settings('--tls-verify-incoming=yes', '--tls-min-version=SSLv3')).toThrow(
    '--tls-verify-incoming is "yes", must be true, false\n--tls-min-version is "SSLv3", must be TLSv1, TLSv1.1, TLSv1.2, TLSv1.3',
  );
  expect(() => settings('--tls-cipher-suites=RC4')).toThrow('--tls-cipher-suites: unknown RC4');
});

test.each(['incoming', 'outgoing', 'server-hostname'])(
  'without certificate authorities, --tls-verify-%s is an error and not plain text',
  (what) => {
    const flags = readOptions(tlsSpecs, [`--tls-verify-${what}=true`], {});
    expect(() => serviceSecurity(flags, silentLogger)).toThrow(/needs certificate authorities/);
  },
);

test('without any flag there is no TLS', () => {
  const security = serviceSecurity(readOptions(tlsSpecs, [], {}), silentLogger);
  expect(security).toEqual({ servers: 'plain', services: 'plain' });
});
