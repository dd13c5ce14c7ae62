import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { CERTIFICATE_ROOT, SIGNING_AUTHORITY } from '@tribune/model';
import { TestLog } from '../testing/consul-log';
import { RECORD } from './consul-rows';

const pem = (name) => readFileSync(join(__dirname, '../../../../cli/test/tls', name), 'utf8');
const OWN = { ID: 'own', RootCert: pem('leaf.pem'), PrivateKey: pem('leaf-key.pem') };
const FIRST = { ID: 'first', RootCert: OWN.RootCert, Active: true, ModifyIndex: 5 };
const SECOND = { ID: 'second', RootCert: pem('ca.pem'), Active: true };
const BUILT_IN = [15, { Provider: 'consul', ModifyIndex: 5 }];
const TO_VAULT = {
  Op: 'set-roots-config',
  Index: 5,
  Roots: [{ ...FIRST, Active: false }, SECOND],
  Config: { Provider: 'vault', ModifyIndex: 5 },
};

const keyIn = (log) => log.entries(SIGNING_AUTHORITY.kind)[SIGNING_AUTHORITY.name]?.privateKey;
const activeIn = (log) => Object.values(log.entries(CERTIFICATE_ROOT)).find(({ isActive }) => isActive).id;
const builtIn = () => TestLog.after([13, FIRST], [14, OWN], BUILT_IN);

test('after a change to Vault, the key of the retired root signs no more', async () => {
  const log = await builtIn();
  expect(keyIn(log)).toBe(OWN.PrivateKey);
  log.apply(RECORD.certificates, TO_VAULT);
  expect([activeIn(log), keyIn(log)]).toEqual(['second', undefined]);
});

test('a rotation that another one has overtaken changes nothing', async () => {
  const log = await builtIn();
  log.apply(RECORD.certificates, { ...TO_VAULT, Index: 4, Config: { Provider: 'vault', ModifyIndex: 4 } });
  expect([activeIn(log), keyIn(log)]).toEqual(['first', OWN.PrivateKey]);
});

test.each([
  ['no certificate', { RootCert: 'text' }],
  ['another root', { RootCert: SECOND.RootCert }],
  ['the active root with a wrong key', { PrivateKey: 'text' }],
])('the record of a rejected configuration with %s is not used', async (_what, fields) => {
  const ProviderState = { ...OWN, ...fields, ID: 'rejected', ModifyIndex: 9 };
  const log = await builtIn();
  log.apply(RECORD.certificates, { Op: 'set-provider-state', ProviderState });
  const later = await TestLog.after([13, FIRST], [14, OWN], [14, ProviderState], BUILT_IN);
  expect([keyIn(log), keyIn(later)]).toEqual([OWN.PrivateKey, OWN.PrivateKey]);
});

test('a snapshot within a rotation has the key of the next root', async () => {
  const log = await TestLog.after([13, { ...SECOND, ModifyIndex: 5 }], [14, OWN], BUILT_IN);
  log.apply(RECORD.certificates, { Op: 'set-roots', Index: 5, Roots: [FIRST] });
  expect(keyIn(log)).toBe(OWN.PrivateKey);
  log.apply(RECORD.certificates, { Op: 'delete-provider-state', ProviderState: { ID: 'own' } });
  expect(keyIn(log)).toBeUndefined();
});

test('a state that was stored without notes keeps its key', async () => {
  const log = await builtIn();
  log.replay.notes = {};
  log.apply(RECORD.certificates, { Op: 'set-config', Config: { Provider: 'consul' } });
  expect(keyIn(log)).toBe(OWN.PrivateKey);
});
