import { quoteGo } from '@tribune/http-api';
import { joinHostPort } from '@tribune/platform';
import { badRequest } from '@tribune/platform/http-error';
import { listNodes } from '@tribune/state-store';
import { shownName } from '@tribune/tenancy';
import type { Evaluate } from '../../answers/read-access';
import type { Call } from '../../call';

const HTTPS_PORT = '8501';
/** Every agent puts it into the metadata of its node. External nodes lack it. */
const AGENT_MARK = 'consul-version';

/** The agents as targets of Prometheus. */
export function agentTargets({ query, hasTenants }: Call): Evaluate {
  const port = query.get('port') || HTTPS_PORT;
  if (!/^[1-9]\d*$/.test(port) || Number(port) > 65_535) throw badRequest(`Invalid port ${quoteGo(port)}`);
  return (tables) => {
    const { index, watch, value: nodes } = listNodes(tables);
    const value = nodes
      .filter(({ meta }) => meta?.[AGENT_MARK] !== undefined)
      .map(({ node, address }) => ({
        targets: [joinHostPort(address, Number(port))],
        labels: { __meta_consul_node: shownName(node, hasTenants) },
      }));
    return { index, watch, content: { kind: 'json', value } };
  };
}
