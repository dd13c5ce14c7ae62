import { isLocal, type AgentConfig, type PieceName } from '@tribune/config';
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
import { securityAt } from '../composition/piece-channel';

const CONTROL = 'tribune.control.v1.Control';
const MEMBERSHIP = 'tribune.membership.v1.Membership';
/** These services know no ACL tokens, or act as a client on this machine. */
const GUARDED = [MEMBERSHIP, 'tribune.agent.v1.Agent', NODE_HTTP];

export interface PieceListener {
  readonly component: Component;
  /** What this program reports to the owner. */
  address(): string;
}

/** Where a piece serves those in other processes: at its address in the configuration, as this machine has it. */
export function pieceListener(
  { config, ports, security, node }: CompositionInput,
  name: PieceName,
  piece: Piece,
): PieceListener {
  const address = config.pieces.addresses[name];
  const options = {
    address: isLocal(address) ? address : joinHostPort(config.bindHost, splitHostPort(address)!.port),
    security: securityAt(config, security, address),
    messageBytesMax: COMMAND_MESSAGE_BYTES_MAX,
    cancellations: CANCELLATIONS_OF_AGENTS,
    reflection: false,
    interceptors: [requiringToken((path) => tokensFor(path, config))],
  };
  let running: GrpcServer | undefined;
  const component = new InlineComponent(`${name}-listener`, () => {
    const grpc = (running = new GrpcServer(options, ports.logger.child('pieces')));
    const ending = piece.serve?.(grpc);
    const detach = name === config.pieces.node.ownerPiece ? node.ownership?.serve(grpc) : undefined;
    const program = config.pieces.here.join();
    const control = controlService(async (names) => ({ program, readings: await ports.metrics.read(names) }));
    grpc.add(CONTROL, control, { agents: refused(CONTROL, FOR_SERVERS) });
    return {
      start: () => grpc.start(),
      async stop() {
        ending?.();
        detach?.();
        await grpc.stop();
      },
    };
  });
  const isExact = !/^0\.0\.0\.0:|:0$/.test(address);
  return {
    component,
    address: () => (isExact ? address : joinHostPort(splitHostPort(options.address)!.host, running?.port ?? 0)),
  };
}

/** Returns the tokens that admit a call, or undefined if it needs none. */
function tokensFor(path: string, { mode, pieces }: AgentConfig): readonly string[] | undefined {
  if (!GUARDED.some((service) => path.startsWith(`/${service}/`))) return undefined;
  // The gateway of a client agent finds the servers among the members.
  const isForGateway = mode === 'client' && path === `/${MEMBERSHIP}/Watch`;
  return isForGateway ? [pieces.token, pieces.gatewayToken] : [pieces.token];
}
