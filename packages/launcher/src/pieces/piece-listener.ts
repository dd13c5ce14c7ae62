import { isLocal, type AgentConfig, type Listener, type PieceName } from '@tribune/config';
import { joinHostPort, splitHostPort } from '@tribune/platform';
import {
  CANCELLATIONS_OF_AGENTS,
  COMMAND_MESSAGE_BYTES_MAX,
  controlService,
  FOR_SERVERS,
  GrpcServer,
  NODE_HTTP,
  refused,
} from '@tribune/protocol';
import { requiringToken } from '@tribune/protocol/node';
import type { CompositionInput } from '../composition/composition';
import { InlineComponent, type Component } from '../components/component';
import type { Piece } from './piece';
import { PIECE_SERVICES, securityAt } from '../composition/piece-channel';

const CONTROL = 'tribune.control.v1.Control';
/** These services know no ACL tokens, or act as a client on this machine. */
const GUARDED = {
  all: [PIECE_SERVICES.gossip, PIECE_SERVICES['health-runner'], NODE_HTTP],
  http: [NODE_HTTP],
  none: [],
};

export interface PieceListener {
  readonly component: Component;
  /** 0 before the start. */
  port(): number;
  /** What this program reports to the owner. */
  address(): string;
}

/** Where a piece serves those in other processes: at its address in the configuration, as this machine has it. */
export function pieceListener(
  { config, ports, security, ownControl, node }: CompositionInput,
  name: PieceName,
  piece: Piece,
): PieceListener {
  const listener = config.pieces.listeners[name]!;
  const address = config.pieces.addresses[name];
  const options = {
    address:
      listener.bind ?? (isLocal(address) ? address : joinHostPort(config.bindHost, splitHostPort(address)!.port)),
    security: securityAt(config, security, address),
    messageBytesMax: COMMAND_MESSAGE_BYTES_MAX,
    cancellations: CANCELLATIONS_OF_AGENTS,
    reflection: listener.control === 'none',
    interceptors: [requiringToken((path) => tokensFor(path, listener, config))],
  };
  let running: GrpcServer | undefined;
  const component = new InlineComponent(`${name}-listener`, () => {
    const grpc = (running = new GrpcServer(options, ports.logger.child('pieces')));
    const ending = piece.serve?.(grpc);
    const detach = name === config.pieces.node.ownerPiece ? node.ownership?.serve(grpc) : undefined;
    const control = controlService(ownControl);
    const served =
      listener.control === 'all'
        ? control
        : { ...refused(CONTROL, 'only the owner changes a node'), metrics: control.metrics };
    if (listener.control !== 'none') grpc.add(CONTROL, served, { agents: refused(CONTROL, FOR_SERVERS) });
    return {
      start: () => grpc.start(),
      async stop() {
        ending?.();
        detach?.();
        await grpc.stop();
      },
    };
  });
  const port = (): number => running?.port ?? 0;
  return {
    component,
    port,
    address: () => (listener.isOneOfMany ? joinHostPort(splitHostPort(options.address)!.host, port()) : address),
  };
}

/** Returns the tokens that admit a call, or undefined if it needs none. */
function tokensFor(path: string, { guarded }: Listener, { mode, pieces }: AgentConfig): readonly string[] | undefined {
  if (!GUARDED[guarded].some((service) => path.startsWith(`/${service}/`))) return undefined;
  // The gateway of a client agent finds the servers among the members.
  const isForGateway = mode === 'client' && path === `/${PIECE_SERVICES.gossip}/Watch`;
  return isForGateway ? [pieces.token, pieces.gatewayToken] : [pieces.token];
}
