/** This is what only layouts with fixed addresses need, whose components may be of versions that do not attach. */
import type { PieceName } from '@tribune/config';
import { messageOf, silentLogger } from '@tribune/platform';
import { connectControl, RequiredServices, type ControlApi } from '@tribune/protocol';
import { InlineComponent, type Component } from '../components/component';
import type { Composition, CompositionInput } from '../composition/composition';
import { PIECE_SERVICES, settingsAt } from '../composition/piece-channel';
import type { LocalAgent } from '../node/local-node';
import { tokensFor } from '../node/shares';

/** What each piece cannot do without. */
const NEEDED: Readonly<Record<PieceName, readonly PieceName[]>> = {
  gossip: [],
  'raft-core': ['gossip'],
  'health-runner': ['gossip', 'raft-core'],
  'catalog-api': ['gossip', 'raft-core', 'health-runner'],
  'dns-gateway': ['catalog-api'],
};

export function withFixedAddresses(input: CompositionInput, composition: Composition): Composition {
  const { fixed } = input.config.pieces;
  if (!fixed) return composition;
  const components = [neighbours(input, fixed.pieces), ...composition.components];
  return { ...composition, components, unattached: new UnattachedControl(input, fixed.pieces) };
}

/** Follows whether these pieces respond at their addresses. */
export function probe(
  agent: Pick<LocalAgent, 'config' | 'security' | 'ports'>,
  names: readonly PieceName[],
  logger = silentLogger,
): RequiredServices {
  const services = names.map((name) => {
    const addresses = agent.config.pieces.addresses[name].split(',');
    return { ...settingsAt(agent, name, addresses[0]!), name, addresses, service: PIECE_SERVICES[name] };
  });
  return new RequiredServices(services, { clock: agent.ports.clock, logger });
}

/** Logs which pieces elsewhere cannot be reached. This process is ready when it has reached each of them once. */
function neighbours(input: CompositionInput, elsewhere: readonly PieceName[]): Component {
  const { here, processes } = input.config.pieces;
  const needed = elsewhere.filter((other) => here.some((name) => !processes[name] && NEEDED[name].includes(other)));
  return new InlineComponent(
    'neighbours',
    () => probe(input, needed, input.ports.logger),
    (one) => one.readiness(),
  );
}

type ControlCall<T> = (control: ControlApi) => Promise<T>;

/** Pushes reloads and tokens to the components that the owner has not told, because they or this process have not attached. */
class UnattachedControl implements Omit<ControlApi, 'leave'> {
  constructor(
    private readonly input: CompositionInput,
    private readonly elsewhere: readonly PieceName[],
  ) {}

  async reload(): Promise<readonly string[]> {
    const problems = this.elsewhere.map((name) =>
      this.ask(name, (control) => control.reload()).catch((error: unknown) => [`${name}: ${messageOf(error)}`]),
    );
    return [...new Set((await Promise.all(problems)).flat(2))];
  }

  /** A component that the owner knows to be away gets the token when it attaches. */
  async setToken(...[token, secret]: Parameters<ControlApi['setToken']>): Promise<void> {
    const away = this.input.node.components().filter(({ state }) => state === 'detached' || state === 'missing');
    const names = this.elsewhere.filter(
      (name) => name !== 'dns-gateway' || token in tokensFor([name], { [token]: '' }),
    );
    const push = (name: PieceName): Promise<unknown> =>
      this.ask(name, (control) => control.setToken(token, secret)).catch((error: unknown) => {
        if (!away.some(({ kind }) => kind === name)) throw error;
      });
    await Promise.all(names.map(push));
  }

  /** Of several DNS gateways, some may be stopped or be other programs. Returns the results of those that responded. */
  private async ask<T>(name: PieceName, call: ControlCall<T>): Promise<readonly T[]> {
    const { config, node, ports } = this.input;
    const addresses = [
      config.pieces.addresses[name],
      ...(name === 'dns-gateway' ? config.pieces.fixed!.otherGateways : []),
    ];
    const attached = node.components().filter(({ kind, version, isReplica }) => kind === name && version && !isReplica);
    if (attached.length >= addresses.length) return [];
    const results = await Promise.allSettled(addresses.map((address) => this.askOnce(name, address, call)));
    if (attached.length === 0 && results.every((result) => result.status === 'rejected')) throw results[0]!.reason;
    return results.flatMap((result, at) => {
      if (result.status === 'fulfilled') return [result.value];
      ports.logger.warn('a DNS gateway did not get the change', {
        address: addresses[at],
        reason: messageOf(result.reason),
      });
      return [];
    });
  }

  /** Connects for one call, because these are rare. */
  private askOnce<T>(name: PieceName, address: string, call: ControlCall<T>): Promise<T> {
    const control = connectControl(settingsAt(this.input, name, address));
    return call(control).finally(() => control.close());
  }
}
