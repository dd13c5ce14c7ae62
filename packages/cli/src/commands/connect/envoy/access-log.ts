import type { HttpClient } from '@tribune/agent-client/http-client';
import { withContext } from '../../../errors/command-error';
import type { JsonObject } from '../../../json/exact-json';

/** Logs requests to the admin interface as the configuration entry `proxy-defaults` says, otherwise to the file. */
export async function adminAccessLog(client: HttpClient, path: string): Promise<readonly JsonObject[]> {
  const defaults = await withContext('failed fetch proxy-defaults', () =>
    client.ask(
      'GET /v1/config/{kind}/{name}',
      { kind: 'proxy-defaults', name: 'global' },
      { accepts: [403, 404, 500] },
    ),
  );
  const logs = (defaults as { readonly AccessLogs?: object } | undefined)?.AccessLogs;
  if (logs && 'Enabled' in logs && logs.Enabled === true) {
    const { envoyAccessLog } = require('@tribune/launcher') as typeof import('@tribune/launcher');
    return envoyAccessLog(logs) as readonly JsonObject[];
  }
  const type = 'type.googleapis.com/envoy.extensions.access_loggers.file.v3.FileAccessLog';
  return [{ name: 'envoy.access_loggers.file', typed_config: { '@type': type, path } }];
}
