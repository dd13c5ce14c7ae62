import { fitsConstraints, type Extension } from '@tribune/config-entry';
import type { ProxyState } from '@tribune/mesh';
import type { ResourceLists } from '../resource-lists';
import { withCollectedLogs } from './access-logging';
import { withAuthorization } from './ext-authz';
import { withScript } from './lua';
import { withPatches } from './property-override';
import { withModule } from './wasm';

/** The configuration with what the extensions of the proxy change, one after the other. */
export const extendedResources = (
  resources: ResourceLists,
  state: ProxyState,
  envoyVersion: string | undefined,
): ResourceLists =>
  state.extensions
    .filter(({ envoyVersions }) => envoyVersion === undefined || fitsConstraints(envoyVersion, envoyVersions))
    .reduce((lists, extension) => extended(lists, extension, state), resources);

function extended(resources: ResourceLists, extension: Extension, state: ProxyState): ResourceLists {
  // Functions are called by terminating gateways, for all of the mesh.
  if (extension.name === 'builtin/aws/lambda') return resources;
  if ((extension.given.ProxyType || 'connect-proxy') !== state.kind) return resources;
  switch (extension.name) {
    case 'builtin/ext-authz':
      return withAuthorization(resources, extension, state);
    case 'builtin/lua':
      return withScript(resources, extension);
    case 'builtin/otel-access-logging':
      return withCollectedLogs(resources, extension, state);
    case 'builtin/property-override':
      return withPatches(resources, extension, state);
    case 'builtin/wasm':
      return withModule(resources, extension, state);
  }
}
