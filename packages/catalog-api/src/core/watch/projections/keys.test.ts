import { UNLIMITED } from '@tribune/acl';
import { inPartition, qualify, tenant } from '@tribune/tenancy';
import { keyProjection } from './keys';

test.each(['default', 'eu'])(
  'a watch of keys in %s follows the node whose labels select canary values',
  (partition) => {
    const reader = { node: 'n1', address: '', accessor: '' };
    const { topics } = keyProjection(qualify(tenant(partition, 'shop'), 'app/'), UNLIMITED, reader);
    expect(topics).toContainEqual({ kind: 'node', node: inPartition(partition, 'n1') });
  },
);
