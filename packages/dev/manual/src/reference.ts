import { commandsPage } from './commands-page';
import { configurationPage } from './configuration-page';
import { grpcApiPage } from './grpc-page';
import { httpApiPage, httpRecordsPage, type OpenApi } from './http-pages';
import { metricsPage } from './metrics-page';
import { responsesOf } from './running-agent';

/** These settings enable the optional metrics. Some names are put together at run time, so only a running agent knows all. */
const SERVER = `server = true
bootstrap = true
acl { enabled = true }
limits { request_limits { mode = "permissive" } }
telemetry { enable_host_metrics = true }`;

/** Returns the generated pages of `docs/reference`, by file name. It needs a current bundle. */
export async function referencePages(): Promise<Readonly<Record<string, string>>> {
  const [ofServer, ofClient] = await Promise.all([
    responsesOf(SERVER, ['/v1/openapi.json', '/metrics']),
    responsesOf('', ['/metrics']),
  ]);
  const openApi = JSON.parse(ofServer[0]!) as OpenApi;
  return {
    'commands.md': commandsPage(),
    'configuration.md': configurationPage(),
    'grpc-api.md': grpcApiPage(),
    'http-api.md': httpApiPage(openApi),
    'http-records.md': httpRecordsPage(openApi),
    'metrics.md': metricsPage(`${ofServer[1]}\n${ofClient[0]}`),
  };
}
