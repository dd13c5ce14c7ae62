import { as, filled, joined, list, record, type ValueOf } from '../type';
import { checkRecord, checkWithTagsOrNull } from './check';
import { instanceRecord, instanceWithTagsOrNull } from './instance';
import { nodeRecord, shownNode } from './node';

/** An instance with its node and all checks that decide about it. */
export const serviceHealthRecord = record(
  'CheckServiceNode',
  {
    Node: as('node', nodeRecord),
    Service: as('service', instanceRecord),
    Checks: as('checks', filled(list(checkRecord), [])),
  },
  { documented: { title: 'ServiceHealth' } },
);

const onNode = record('NodeInfo', {
  Services: as('services', list(instanceWithTagsOrNull)),
  Checks: as('checks', list(checkWithTagsOrNull)),
});
type NodeInfo = ValueOf<typeof onNode> & { readonly node: ValueOf<typeof nodeRecord> };

/** A node with everything on it. */
export const nodeInfoRecord = joined(
  [shownNode, (row: NodeInfo) => row.node],
  [onNode, (row: NodeInfo) => row],
  'NodeInfo',
);
