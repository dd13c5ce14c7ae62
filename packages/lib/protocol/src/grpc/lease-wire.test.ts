import { leaseRegistrationFromJson, leaseRegistrationSchema } from '@tribune/model';
import { registrationToWire } from './lease-wire';

const RENAMED = { Name: 'service', TTL: 'ttlMs', Check: 'checks' };
const IN_METADATA = ['Namespace', 'Partition'];

test('lease.proto and lease-wire.ts have each field that a lease has over HTTP', () => {
  const ofHttp = Object.keys(leaseRegistrationSchema().properties)
    .filter((name) => !IN_METADATA.includes(name))
    .map((name) => (RENAMED[name] ?? name).toLowerCase());
  const message = registrationToWire(leaseRegistrationFromJson({ Name: 'web' }).definition);
  expect(new Set(Object.keys(message).map((name) => name.toLowerCase()))).toEqual(new Set(ofHttp));
});
