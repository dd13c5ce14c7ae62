import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { unpackFirst } from '@tribune/formats/msgpack';
import { subjectKeyIdOf } from '@tribune/formats/x509';
import { CERTIFICATE_ROOT, SIGNING_AUTHORITY } from '@tribune/model';
import { Tables } from '@tribune/state-store';
import { anything } from '../forms/form';
import { authorityRecords } from './authority-records';

const pem = (name: string): string => readFileSync(join(__dirname, '../../../../cli/test/tls', name), 'utf8');
const [ROOT, SIGNED] = [pem('ca.pem'), pem('leaf.pem')];

function exported(certificate: string): any[] {
  const tables = new Tables();
  const put = (kind: string, name: string, value: object) =>
    tables.entries.put({ kind, name, value: JSON.stringify(value), session: '', createIndex: 1, modifyIndex: 1 });
  const root = { serialNumber: '1', signingKeyId: 'aa', clusterId: 'cluster', keyType: 'ec', keyBits: 256 };
  put(CERTIFICATE_ROOT, 'root', { ...root, certificate: ROOT, isActive: true });
  put(SIGNING_AUTHORITY.kind, SIGNING_AUTHORITY.name, { certificate, privateKey: 'key' });
  return [...authorityRecords(tables)].map((record) =>
    anything.read(unpackFirst((record as Buffer).subarray(1), 1)[0]),
  );
}

test('a primary datacenter keeps its key and its trust domain', () => {
  expect(exported(ROOT)).toMatchObject([
    { SigningKeyID: 'aa', IntermediateCerts: null },
    { ID: expect.stringMatching(/^fb:50:9b:45:1a:65:/), PrivateKey: 'key', RootCert: ROOT, IntermediateCert: '' },
    { ClusterID: 'cluster', Provider: 'consul' },
  ]);
});

test('a secondary datacenter keeps its intermediate', () => {
  expect(exported(SIGNED).slice(0, 2)).toMatchObject([
    { SigningKeyID: subjectKeyIdOf(SIGNED), IntermediateCerts: [SIGNED] },
    { ID: expect.stringMatching(/^ca:49:15:76:89:95:/), RootCert: ROOT, IntermediateCert: SIGNED },
  ]);
});
