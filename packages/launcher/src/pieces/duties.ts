import type { Duties } from '@tribune/federation';
import { InlineComponent, type Component } from '../components/component';
import { ConditionalComponent } from '../components/conditional-component';
import type { NodeLink } from '../composition/node-link';

/** Every program with a server's gRPC port accepts the streams of peers. Only one of them replicates and dials. */
export const dutyComponents = (duties: Duties, node: NodeLink): readonly Component[] => [
  new InlineComponent('peer-streams', () => ({
    start: async () => undefined,
    stop: async () => duties.peerStreams.close(),
  })),
  new ConditionalComponent(
    'replication',
    () => new InlineComponent('replication', (failed) => duties.create(failed)),
    () => node.hasDuties,
    (changed) => node.follow(changed),
  ),
];
