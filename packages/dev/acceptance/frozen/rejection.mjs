import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { DISCOVERY_SERVICE, openClient } from '@tribune/protocol';
import { Metadata } from '@grpc/grpc-js';

const typeUrl = 'type.googleapis.com/envoy.config.cluster.v3.Cluster';

/**
 * Rejects the clusters of a proxy as Envoy would, which the servers store. A build without xDS ends the stream.
 * @type {(agent: import('@tribune/testkit').AgentProcess, token: string) => Promise<void>}
 */
export async function rejectClusters({ host, ports }, token) {
  const client = openClient(DISCOVERY_SERVICE, { address: `${host}:${ports.grpc}`, security: 'plain' });
  const metadata = new Metadata();
  metadata.set('x-consul-token', token);
  const stream = client.deltaAggregatedResources(metadata).on('error', () => undefined);
  stream.write({ typeUrl, node: { id: 'web-proxy', metadata: { fields: { node_name: { stringValue: 'db1' } } } } });
  const [response] = await once(stream, 'data').catch(() => []);
  if (response) stream.write({ typeUrl, responseNonce: response.nonce, errorDetail: { message: 'rejected' } });
  await sleep(2_000);
  stream.cancel();
  client.close();
}
