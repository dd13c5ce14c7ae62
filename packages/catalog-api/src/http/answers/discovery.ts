import type { Call } from '../call';
import type { Answering } from '../reply';
import { FILTERED } from './read-access';
import type { Reads, ReadSpec } from './reads';
import { CATALOG } from '../../core/catalog/topics';

/** Answers a read of the catalog, which supports `?cached`. */
export function serveDiscovery(
  reads: Reads,
  call: Call,
  evaluate: ReadSpec['evaluate'],
  topics: ReadSpec['topics'] = CATALOG,
  variant?: string,
): Answering | Promise<Answering> {
  return reads.serve(call, { topics, access: FILTERED, family: 'discovery', cacheable: true, evaluate, variant });
}
