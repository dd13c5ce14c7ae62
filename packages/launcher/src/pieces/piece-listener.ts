import { isLocal, type PieceName } from '@tribune/config';
import { joinHostPort, splitHostPort } from '@tribune/platform';
import { COMMAND_MESSAGE_BYTES_MAX, controlService, FOR_SERVERS, GrpcServer, refused } from '@tribune/protocol';
import type { CompositionInput } from '../composition/composition';
import { InlineComponent, type Component } from '../components/component';
import type { Piece } from './piece';
import { securityAt } from './piece-channel';

const CONTROL = 'tribune.control.v1.Control';

export interface PieceListener {
  readonly component: Component;
  /** 0 before the start. */
  port(): number;
}

/** Where a piece serves those in other processes: at its address in the configuration, as this machine has it. */
export function pieceListener(
  { config, ports, security, ownControl }: CompositionInput,
  name: PieceName,
  piece: Piece,
): PieceListener {
  const { addresses, program } = config.pieces;
  const address = addresses[name];
  const options = {
    address:
      program?.listensAt ?? (isLocal(address) ? address : joinHostPort(config.bindHost, splitHostPort(address)!.port)),
    security: securityAt(config, security, address),
    messageBytesMax: COMMAND_MESSAGE_BYTES_MAX,
    reflection: program !== undefined,
  };
  let running: GrpcServer | undefined;
  const component = new InlineComponent(`${name}-listener`, () => {
    const grpc = (running = new GrpcServer(options, ports.logger.child('pieces')));
    const ending = piece.serve?.(grpc);
    if (!program) grpc.add(CONTROL, controlService(ownControl), { agents: refused(CONTROL, FOR_SERVERS) });
    return {
      start: () => grpc.start(),
      async stop() {
        ending?.();
        await grpc.stop();
      },
    };
  });
  return { component, port: () => running?.port ?? 0 };
}
