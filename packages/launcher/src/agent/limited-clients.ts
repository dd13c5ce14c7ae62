import { ClientLimits } from '@tribune/client-limits';
import { LIMIT_KINDS } from '@tribune/config-entry';
import type { QueryLimit } from '@tribune/dns-gateway';
import { Metrics, type Startable } from '@tribune/platform';
import { vouchedSender, type Topic } from '@tribune/protocol';
import { createReplica } from '@tribune/replica';
import { dnsTokenOf } from '../composition/agent-token-store';
import { InlineComponent } from '../components/component';
import type { Composition, CompositionInput } from '../composition/composition';

const TOPICS = LIMIT_KINDS.map((of): Topic => ({ kind: 'entries', of }));

/**
 * Composes a process of a server that answers clients: each client has one budget there for its reads by HTTP, gRPC and DNS.
 *
 * @param hasApi whether the HTTP API runs in this process. It has the state, and makes the limits follow it
 */
export function withLimitedClients(
  input: CompositionInput,
  hasApi: boolean,
  compose: (input: CompositionInput) => Composition,
): Composition {
  const { ports } = input;
  const clientLimits = new ClientLimits({ ...ports, logger: ports.logger.child('rate-limit') });
  (input.head ?? input.family)?.shareLimits(clientLimits);
  const queryLimit = queryLimitOf(input, clientLimits, hasApi);
  const composition = compose({ ...input, ports: { ...ports, clientLimits, queryLimit } });
  if (hasApi) return composition;
  const copy = new InlineComponent('client-limits', () => copyOfLimits(input, composition, clientLimits));
  return { ...composition, components: [...composition.components, copy] };
}

function queryLimitOf({ config, tokens }: CompositionInput, limits: ClientLimits, hasApi: boolean): QueryLimit {
  // Without the API in this process, queries by gRPC come from the process that has it.
  const callers = hasApi ? 'applications' : 'agents';
  return {
    isOn: () => limits.isOn,
    refuses(sender, given) {
      const { node, address, hasKnownToken } = vouchedSender(sender, config.nodeName, callers);
      return limits.refuses({
        op: 'read',
        category: 'DNS',
        node,
        address,
        token: given || dnsTokenOf(tokens),
        // The agent's own token comes from its operator, not from the client.
        hasKnownToken: given === '' ? config.accessControl.isEnabled : hasKnownToken,
      });
    },
  };
}

/** Follows the entries with limits, and nothing else of the state. DNS does not wait for them. */
function copyOfLimits({ config, ports }: CompositionInput, composition: Composition, limits: ClientLimits): Startable {
  const feed = (signal: AbortSignal) =>
    composition.state.feed(signal, composition.secret() || config.pieces.token || config.pieces.gatewayToken);
  // The metrics of replicas tell about the copy that answers requests.
  const view = createReplica({ topics: 'on-demand' }, { ...ports, metrics: new Metrics(), state: { feed } });
  let isStopped = false;
  let release = (): void => undefined;
  const stopped = new Promise<void>((resolve) => (release = resolve));
  const holdTopics = async (): Promise<void> => {
    // It rejects while the server cannot be reached.
    while (!isStopped) await Promise.resolve(view.withTopics(TOPICS, () => stopped)).catch(() => undefined);
  };
  return {
    async start() {
      limits.follow(view);
      await view.start();
      void holdTopics();
    },
    async stop() {
      isStopped = true;
      release();
      limits.stop();
      await view.stop();
    },
  };
}
