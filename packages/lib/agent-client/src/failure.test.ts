import { connectionError } from './failure';

const openssl = (reason: string): string =>
  `00A1B2C3:error:0A00045C:SSL routines:ssl3_read_bytes:${reason}:ssl/rec.c:1605:\n`;

test.each([
  [
    'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED',
    openssl('tlsv13 alert certificate required'),
    'remote error: tls: certificate required',
  ],
  ['EPROTO', openssl('wrong version number'), 'tls: wrong version number'],
  ['ECONNRESET', 'read ECONNRESET', 'connection reset by peer'],
  ['ECONNREFUSED', 'connect ECONNREFUSED', 'dial tcp a:1: connect: connection refused'],
  ['CERT_HAS_EXPIRED', 'certificate has expired', 'certificate has expired'],
])('%s', (code, message, text) => {
  const error = Object.assign(new Error(message), { code });
  expect(connectionError('GET', 'https://a:1/x', 'tcp a:1', error).message).toBe(`Get "https://a:1/x": ${text}`);
});
