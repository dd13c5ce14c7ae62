import { serverSecret } from '@tribune/acl';
import { createHealthRunner, type HealthRunner, type ViewOfToken } from '@tribune/health-runner';
import { Metrics } from '@tribune/platform';
import { AgentService, FOR_SERVERS, refused, type AgentApi } from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { tokenFeed } from '../access/token-feed';
import { failOn, type CompositionInput, type DataPlane } from '../composition/composition';
import { healthOptionsOf } from '../options/health-options';
import { InlineComponent } from '../components/component';
import { ComponentProxy } from '../components/component-proxy';
import { checkTlsOf } from './check-tls';
import type { HealthPiece } from './piece';
import type * as RoutesModule from './piece-routes';

const AGENT = 'tribune.agent.v1.Agent';

/** The services of this node, their checks, and their rows in the catalog. Needs the state. Provides `AgentApi`. */
export function healthRunnerPiece(input: CompositionInput, data: DataPlane): HealthPiece {
  const { config, identity, ports, security, tokens, node } = input;
  const checkTls = checkTlsOf(config, security.internalRpc, ports.logger);
  const proxy = new ComponentProxy<AgentApi>('health-runner');
  /** What is in force; a component that is restarted begins with it. */
  let current = config;
  let runner: HealthRunner | undefined;
  const component = new InlineComponent('health-runner', () => {
    runner = createHealthRunner(healthOptionsOf(current, { ...identity, dataPath: node.directory }), {
      ...{ ...ports, ...data, agentTls: checkTls?.current, tokens },
      files: node.files,
      state: fenced(data.state, node),
      viewOfToken: tokenViews(input, data),
      serverToken: () => serverSecret(data.view.tables) ?? config.pieces.token,
    });
    return proxy.set(runner);
  });
  return {
    components: [component],
    agent: proxy.service,
    serve(grpc) {
      const service = new AgentService({ api: proxy.service, clock: ports.clock });
      grpc.add(AGENT, service.implementation(), { agents: refused(AGENT, FOR_SERVERS) });
    },
    reload(next) {
      failOn(runner?.mistakesIn(next) ?? []);
      const renewTls = checkTls?.prepareReload(next);
      return async () => {
        current = next;
        renewTls?.();
        if (!runner) return;
        runner.discardsOutput = next.keys.discard_check_output;
        const outcome = await runner.commitReload(next, next.nodeMeta);
        if (!outcome.ok) throw new Error(outcome.reason);
      };
    },
  };
}

/** A runner that was replaced while it stood still would remove its successor's registrations from the catalog. */
function fenced(state: DataPlane['state'], node: CompositionInput['node']): DataPlane['state'] {
  if (!node.confirmHolder) return state;
  const { waitingFor } = require('./piece-routes') as typeof RoutesModule;
  return waitingFor(
    state,
    () => node.confirmHolder!(),
    (method) => method !== 'propose',
  );
}

function tokenViews({ config, ports }: CompositionInput, { state, isViewPartial }: DataPlane): ViewOfToken {
  return (token, onRefusal) => {
    if (!config.accessControl.isEnabled && !isViewPartial?.()) return undefined;
    const feeds = { feed: (signal: AbortSignal) => tokenFeed(state, signal, token, onRefusal) };
    // The agent's metrics describe its main replica.
    return createReplica({ topics: 'on-demand' }, { ...ports, state: feeds, metrics: new Metrics() });
  };
}
