import { join } from 'node:path';
import { storedServiceOf, type AgentConfig, type PieceName } from '@tribune/config';
import type { StoredAnswersOptions } from '@tribune/replica';
import { qualify, tenant } from '@tribune/tenancy';
import { answersFile } from '../host/answers-file';
import type { AgentIdentity } from './identity';

const USERS: readonly PieceName[] = ['catalog-api', 'dns-gateway'];

type Configured = Pick<StoredAnswersOptions, 'file' | 'scope' | 'ageMsMax' | 'services' | 'node' | 'allowsUnknown'>;

/** Servers respond to some `?cached` requests, which must also work during an outage. */
const ONLY_CACHED = { scope: '', ageMsMax: Infinity, services: [], allowsUnknown: false };

/** Returns undefined if this process stores no answers. */
export function storedAnswersOptionsOf(config: AgentConfig, { dataPath }: AgentIdentity): Configured | undefined {
  const { datacenter, partition, nodeName, accessControl, pieces } = config;
  const { enabled, max_age: ageMsMax, services } = config.keys.stored_answers;
  const users = USERS.filter((name) => pieces.here.includes(name));
  if (users.length === 0) return undefined;
  if (!enabled || config.isDev) return { ...ONLY_CACHED, node: nodeName };
  // Each process has a replica of its own, and so a file.
  const suffix = users.length === USERS.length ? '' : `-${users[0]}-${pieces.worker.index}`;
  return {
    ...(dataPath !== '' && { file: answersFile(join(dataPath, `stored-answers${suffix}`)) }),
    scope: JSON.stringify([datacenter, partition, accessControl.isEnabled && accessControl.defaultPolicy]),
    ageMsMax,
    services: services.map(storedServiceOf).map(({ namespace, name }) => qualify(tenant(partition, namespace), name)),
    node: nodeName,
    allowsUnknown: accessControl.downPolicy === 'allow',
  };
}
