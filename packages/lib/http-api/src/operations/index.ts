import { acl } from './acl';
import { agent } from './agent';
import { apply } from './apply';
import { catalog } from './catalog';
import { clusterCa } from './cluster-ca';
import { config } from './config';
import { connect } from './connect';
import { coordinate } from './coordinate';
import { debug } from './debug';
import { event } from './event';
import { events } from './events';
import { health } from './health';
import { keyChange } from './key-change';
import { invitations } from './invitations';
import { kv } from './kv';
import { lease } from './lease';
import { login } from './login';
import { openApi } from './openapi';
import { operator } from './operator';
import { override } from './override';
import { peering } from './peering';
import { probes } from './probes';
import { query } from './query';
import { replication } from './replication';
import { search } from './search';
import { session } from './session';
import { snapshot } from './snapshot';
import { status } from './status';
import { tenancy } from './tenancy';
import { timeline } from './timeline';
import { txn } from './txn';
import { ui } from './ui';
import { watch } from './watch';

export { SHARED_PARAMETERS } from '../description/parameters';
export { reachOf } from '../description/reach';

/** All operations of the HTTP API, by method and path. */
export const httpApi = {
  ...acl,
  ...invitations,
  ...agent,
  ...apply,
  ...catalog,
  ...clusterCa,
  ...config,
  ...connect,
  ...coordinate,
  ...debug,
  ...event,
  ...events,
  ...health,
  ...keyChange,
  ...kv,
  ...lease,
  ...login,
  ...openApi,
  ...operator,
  ...override,
  ...peering,
  ...probes,
  ...query,
  ...replication,
  ...search,
  ...session,
  ...snapshot,
  ...status,
  ...tenancy,
  ...timeline,
  ...txn,
  ...ui,
  ...watch,
};

export type HttpApi = typeof httpApi;
export type OperationName = keyof HttpApi;
