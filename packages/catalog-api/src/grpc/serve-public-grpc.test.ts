import { DISCOVERY_SERVICE, senderNode } from '@tribune/protocol';
import { inPartition } from '@tribune/tenancy';
import { servePublicGrpc } from './serve-public-grpc';

test.each(['default', 'eu'])('an agent in the partition %s tells xDS the stored name of its node', (partition) => {
  const services = new Map();
  const server = { add: (name, methods) => services.set(name, methods) };
  const nodes = [];
  const discovery = {
    take({ sender }) {
      nodes.push(senderNode(sender));
      throw new Error('taken');
    },
  };
  servePublicGrpc(server, {}, { nodeName: 'n1', partition, callers: 'applications', discovery });
  const call = { metadata: { get: () => [] }, getPeer: () => '127.0.0.1:5000', emit: () => true };
  services.get(DISCOVERY_SERVICE).DeltaAggregatedResources(call);
  expect(nodes).toEqual([inPartition(partition, 'n1')]);
});
