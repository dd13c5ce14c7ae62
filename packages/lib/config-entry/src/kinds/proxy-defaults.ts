import { anything, list, map, omitEmpty, optional, record, settingIn, text, type ValueOf } from '@tribune/http-api';
import { inPartitionOf } from '@tribune/model';
import { localName, unscoped, type StoredName } from '@tribune/tenancy';
import type { Entries } from '../entries';
import { firstProblem, head, listOf, meta, metaProblems, type Kind } from '../kind';
import { extensionProblems } from './envoy-extensions';
import {
  accessLogs,
  accessLogsProblem,
  envoyExtension,
  expose,
  meshGateway,
  mutualTlsProblem,
  transparentProxy,
} from './proxy-settings';
import {
  failoverPolicy,
  failoverPolicyProblem,
  prioritizeByLocality,
  prioritizeByLocalityProblem,
} from './service-resolver';

const type = record('ProxyConfigEntry', {
  ...head,
  Config: map(anything),
  Mode: omitEmpty(text),
  TransparentProxy: transparentProxy,
  MutualTLSMode: omitEmpty(text),
  MeshGateway: meshGateway,
  Expose: expose,
  AccessLogs: accessLogs,
  EnvoyExtensions: omitEmpty(list(envoyExtension)),
  FailoverPolicy: optional(failoverPolicy),
  PrioritizeByLocality: optional(prioritizeByLocality),
  ...meta,
});
export type ProxyDefaults = ValueOf<typeof type>;

/** The only entry of this kind. */
export const GLOBAL = 'global';

/** Paths of sockets have at most 104 characters on some systems, and the file's name needs 32 of them. */
const SOCKET_FOLDER_LENGTH_MAX = 70;

/** Settings of all proxies of a partition. */
export const proxyDefaults: Kind<ProxyDefaults> = {
  kind: 'proxy-defaults',
  scope: 'partition',
  type,
  normalize: (entry) => ({ ...entry, Name: entry.Name || unscoped(GLOBAL) }),
  problemOf: (entry) =>
    firstProblem(
      () =>
        localName(entry.Name) === GLOBAL
          ? undefined
          : `invalid name (${JSON.stringify(localName(entry.Name))}), only ${JSON.stringify(GLOBAL)} is supported`,
      () => accessLogsProblem(entry.AccessLogs),
      () => listOf(metaProblems(entry.Meta)),
      () => socketFolderProblem(entry.Config?.envoy_hcp_metrics_bind_socket_dir),
      () => listOf(extensionProblems(entry.EnvoyExtensions)),
      () => failoverPolicyProblem(entry.FailoverPolicy),
      () => prioritizeByLocalityProblem(entry.PrioritizeByLocality),
      () => mutualTlsProblem(entry.MutualTLSMode),
    ),
};

function socketFolderProblem(folder: unknown): string | undefined {
  if (typeof folder !== 'string' || folder.length <= SOCKET_FOLDER_LENGTH_MAX) return undefined;
  return `Config: envoy_hcp_metrics_bind_socket_dir length ${folder.length} exceeds max ${SOCKET_FOLDER_LENGTH_MAX}`;
}

/** The protocol of services that set none of their own. */
export function defaultProtocol({ Config }: ProxyDefaults): string {
  const protocol = settingIn(Config, 'protocol');
  return typeof protocol === 'string' ? protocol : '';
}

/** Returns the entry of the service's partition. */
export const proxyDefaultsFor = (entries: Entries, service: StoredName): ProxyDefaults | undefined =>
  entries.get(proxyDefaults, inPartitionOf(service, GLOBAL));
