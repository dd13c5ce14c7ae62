import type { CheckServiceNode, KvEntry, Node } from '@tribune/model';
import { entryBytes, instanceBytes, nameBytes, nodeBytes, summaryBytes, type ServiceSummary } from '@tribune/protocol';
import type { StoredName } from '@tribune/tenancy';
import type { RowKind } from './pages';

export const KEYS: RowKind<StoredName> = { name: 'keys', bytesOf: nameBytes, versionOf: (key) => key };

export const ENTRIES: RowKind<KvEntry> = {
  name: 'entries',
  bytesOf: entryBytes,
  versionOf: ({ key, modifyIndex }) => `${modifyIndex} ${key}`,
};

export const SERVICES: RowKind<ServiceSummary> = {
  name: 'services',
  bytesOf: summaryBytes,
  versionOf: ({ service, tags }) => JSON.stringify([service, tags]),
};

export const NODES: RowKind<Node> = {
  name: 'nodes',
  bytesOf: nodeBytes,
  versionOf: ({ node, modifyIndex }) => `${modifyIndex} ${node}`,
};

export const INSTANCES: RowKind<CheckServiceNode> = {
  name: 'instances',
  bytesOf: instanceBytes,
  versionOf: ({ node, service, checks }) =>
    JSON.stringify([
      NODES.versionOf(node),
      [service.id, service.modifyIndex, service.isProtected ?? false],
      checks.map(({ modifyIndex, status }) => [modifyIndex, status]),
    ]),
};
