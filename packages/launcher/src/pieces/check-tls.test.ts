import { readFileSync } from 'node:fs';
import { TestAuthority } from '@tribune/formats/testing';
import { tlsDefaults, TransportSecurity, usesTls } from '@tribune/platform';
import { RecordingLogger } from '@tribune/testkit';
import { checkTlsOf } from './check-tls';

const authorities = {};
const files = { none: tlsDefaults };
beforeAll(async () => {
  for (const name of ['rpc', 'web']) {
    authorities[name] = await TestAuthority.create();
    files[name] = await authorities[name].settings(name);
  }
  files.rpcAuthority = { ...tlsDefaults, caFile: files.rpc.caFile };
});
afterAll(() => Object.values(authorities).forEach((one) => one.remove()));

const settingsOf = (rpc, https, isEnabled = true) => ({
  tls: { internalRpc: files[rpc], https: files[https] },
  keys: { enable_agent_tls_for_checks: isEnabled },
});

function open(rpc, https, isEnabled?) {
  const logger = new RecordingLogger();
  const security = usesTls(files[rpc]) ? new TransportSecurity('internal_rpc', files[rpc]) : 'plain';
  return { logger, tls: checkTlsOf(settingsOf(rpc, https, isEnabled), security, logger) };
}

const read = (path) => readFileSync(path, 'utf8').trim();
const textsOf = ({ ca, cert }) => [ca.join('').trim(), cert.trim()];

test.each([
  ['rpc', 'web', 'rpc', 'rpc'],
  ['rpc', 'none', 'rpc', 'rpc'],
  ['none', 'web', 'web', 'web'],
  ['rpcAuthority', 'web', 'rpc', 'web'],
])('with %s for RPC and %s for HTTPS, checks trust the CA of %s and present %s', (rpc, https, ca, certificate) => {
  expect(textsOf(open(rpc, https).tls.current())).toEqual([read(files[ca].caFile), read(files[certificate].certFile)]);
});

test('a reload renews the files of tls.https', () => {
  const { tls } = open('none', 'web');
  tls.prepareReload(settingsOf('none', 'rpc'))();
  expect(tls.current().cert.trim()).toBe(read(files.rpc.certFile));
});

test('the setting is off by default, and gets a warning without any files', () => {
  expect(open('rpc', 'web', false).tls).toBeUndefined();
  const { tls, logger } = open('none', 'none');
  expect([tls, JSON.stringify(logger)]).toEqual([undefined, expect.stringContaining('has no effect')]);
});
