import { bool, index, list, map, omitEmpty, optional, record, safeUint64, text, type ValueOf } from '../type';

const links = list(record('ACLLink', { ID: text, Name: text }, { documented: { title: 'AclLink' } }));
const limit = omitEmpty(safeUint64);
const FILE_NAMES = { hasSnakeCase: true };

/** The limits of a namespace. An absent limit, or 0, means that there is none. */
export const quotaRecord = record(
  'NamespaceQuota',
  { Keys: limit, Bytes: limit, Instances: limit, Sessions: limit, RequestsPerSecond: limit },
  { ...FILE_NAMES, documented: { title: 'NamespaceQuota' } },
);

export const namespaceRecord = record(
  'Namespace',
  {
    Name: text,
    Description: omitEmpty(text),
    ACLs: optional(record('NamespaceACLConfig', { PolicyDefaults: links, RoleDefaults: links }, FILE_NAMES)),
    Meta: omitEmpty(map(text)),
    Quota: optional(quotaRecord),
    DeletedAt: omitEmpty(text),
    Partition: text,
    CreateIndex: index,
    ModifyIndex: index,
  },
  { ...FILE_NAMES, documented: { title: 'Namespace' } },
);
export type GivenNamespace = ValueOf<typeof namespaceRecord>;

export const partitionRecord = record(
  'Partition',
  {
    Name: text,
    Description: omitEmpty(text),
    DisableGossip: omitEmpty(bool),
    DeletedAt: omitEmpty(text),
    CreateIndex: index,
    ModifyIndex: index,
  },
  { ...FILE_NAMES, documented: { title: 'Partition' } },
);
