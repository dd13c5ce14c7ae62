import type { LocalService } from '@tribune/protocol';
import { contentHash } from './content-hash';

const plain: LocalService['service'] = {
  id: 'web',
  service: 'web',
  kind: '',
  tags: null,
  address: '',
  port: 80,
  ports: null,
  socketPath: '',
  taggedAddresses: null,
  meta: null,
  weights: { passing: 1, warning: 1 },
  enableTagOverride: false,
  proxy: null,
  connectNative: false,
  locality: null,
  createIndex: 0,
  modifyIndex: 0,
};

test.each<[string, Partial<LocalService['service']>, string]>([
  ['a service', {}, 'ed072f1f5366ff0c'],
  [
    'a service with all fields',
    {
      id: 'full',
      service: 'full',
      port: 8080,
      address: '10.0.0.1',
      tags: ['b', 'a'],
      meta: { x: '1', y: 'ü' },
      weights: { passing: 5, warning: 2 },
      enableTagOverride: true,
      taggedAddresses: {
        lan: { address: '1.2.3.4', port: 5 },
        lan_ipv4: { address: '10.0.0.1', port: 8080 },
        wan_ipv4: { address: '10.0.0.1', port: 8080 },
      },
      connectNative: true,
    },
    '50bd54cc2b4cfe2',
  ],
  [
    'a service with several ports',
    {
      id: 'ports',
      service: 'ports',
      ports: [
        { name: 'http', port: 80, isDefault: true },
        { name: 'admin', port: 81, isDefault: false },
      ],
    },
    '66da4c80fd2e72eb',
  ],
])('%s has the same hash as in Consul', (_, changed, hash) => {
  expect(contentHash({ ...plain, ...changed })).toBe(hash);
});
