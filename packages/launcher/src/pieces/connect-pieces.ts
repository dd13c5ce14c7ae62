import type { PieceName } from '@tribune/config';
import type { Composition, CompositionInput } from '../composition/composition';
import { gatewayFederation } from './gateway-federation';
import type { Step } from '../supervisor/supervisor';
import type * as CatalogModule from './catalog-api';
import type * as DnsModule from './dns-gateway';
import type * as ElsewhereModule from './elsewhere';
import type * as GossipModule from './gossip';
import type * as HealthModule from './health-runner';
import type * as ListenerModule from './piece-listener';
import type * as MetricsModule from './metrics-elsewhere';
import type { CatalogPiece, DnsPiece, GossipPiece, HealthPiece, Piece, StatePiece } from './piece';
import type * as RaftModule from './raft-core';
import type * as LinkModule from './server-link';
import { withTenancy } from './tenancy';

/** Loaded only where a piece runs in another process. */
const elsewhere = (): typeof ElsewhereModule => require('./elsewhere') as typeof ElsewhereModule;

/**
 * Makes the pieces that run in this process, finds the others at their addresses, and gives each what it needs. Only what this process
 * needs is loaded, and all of it now: an agent that loads modules after it has joined does not answer probes meanwhile, and others suspect
 * it.
 */
export function connectPieces(input: CompositionInput): Composition {
  const plan = input.config.pieces;
  const isHere = (name: PieceName): boolean => plan.here.includes(name);
  const federation =
    isHere('gossip') && isHere('raft-core') ? gatewayFederation(input, () => state.data.view.tables) : undefined;
  const gossip: GossipPiece = isHere('gossip')
    ? (require('./gossip') as typeof GossipModule).gossipPiece(input, federation?.dialer)
    : elsewhere().gossipElsewhere(input);
  const { membership } = gossip;
  const state: StatePiece = withTenancy(
    input,
    plan.state.source === 'members'
      ? (require('./server-link') as typeof LinkModule).serverLink(input, membership)
      : isHere('raft-core')
        ? (require('./raft-core') as typeof RaftModule).raftCorePiece(input, {
            ...{ gossip, federation, catalog: () => catalog },
          })
        : elsewhere().raftCoreElsewhere(input),
  );
  const health: HealthPiece = isHere('health-runner')
    ? (require('./health-runner') as typeof HealthModule).healthRunnerPiece(input, state.data)
    : elsewhere().healthRunnerElsewhere(input);
  const { agent } = health;
  const dns: DnsPiece = isHere('dns-gateway')
    ? (require('./dns-gateway') as typeof DnsModule).dnsGatewayPiece(input, {
        api: () => catalog.api(),
        catalogFor: (token) => catalog.dnsCatalogFor?.(token) ?? catalog.api().catalogFor(token),
        tenancy: state.data.tenancy,
        stored: state.clients.stored,
      })
    : elsewhere().dnsGatewayElsewhere(input);
  const catalog: CatalogPiece = isHere('catalog-api')
    ? (require('./catalog-api') as typeof CatalogModule).catalogApiPiece(input, {
        ...{ state, membership, agent, dns: dns.dns },
      })
    : elsewhere().catalogApiElsewhere(input, dns);
  const pieces: readonly (readonly [PieceName, Piece])[] = [
    ['gossip', gossip],
    ['raft-core', state],
    ['health-runner', health],
    ['catalog-api', catalog],
    ['dns-gateway', dns],
  ];
  const listeners = new Map(pieces.map(([name, piece]) => [name, listenerOf(input, name, piece)]));
  return {
    components: [
      catalog.first ?? [],
      ...(plan.metricsOf.length > 0
        ? [(require('./metrics-elsewhere') as typeof MetricsModule).metricsElsewhere(input, plan.metricsOf)]
        : []),
      ...pieces.flatMap(([name, piece]): readonly Step[] => [
        ...piece.components,
        listeners.get(name)?.component ?? [],
        // The front ends that this process starts must find their owner at work.
        (name === 'health-runner' && input.node.ownership?.component) || [],
        input.family?.of(name) ?? [],
      ]),
    ],
    membership,
    agent,
    state: state.data.state,
    transferLeadership: () => state.transferLeadership(),
    secret: () => state.secret?.() ?? '',
    reloadSteps: pieces.flatMap(([, piece]) => piece.reload ?? []),
    server: state.server,
    pieceAddresses: () =>
      Object.fromEntries([...listeners].flatMap(([name, one]) => (one ? [[name, one.address()]] : []))),
    isCutOff: () => pieces.some(([, piece]) => piece.isCutOff?.()),
    isOutdated: () => pieces.some(([, piece]) => piece.isCutOff?.() && piece.hasBeenRead?.()),
    listening: () => ({
      ...{ ...catalog.listening(), dns: dns.port(), serverRpc: state.port?.() ?? 0 },
      ...{ serfLan: gossip.port('lan') ?? 0, serfWan: gossip.port('wan') },
    }),
    close() {
      for (const [, piece] of pieces.toReversed()) piece.close?.();
    },
  };
}

/** For the pieces that run in other processes, if there are any. */
function listenerOf(input: CompositionInput, name: PieceName, piece: Piece): ListenerModule.PieceListener | undefined {
  const { here, node } = input.config.pieces;
  if (!here.includes(name) || node.isReplica || !(node.isOwner || node.attaches)) return undefined;
  return (require('./piece-listener') as typeof ListenerModule).pieceListener(input, name, piece);
}
