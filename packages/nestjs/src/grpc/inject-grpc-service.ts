import { type ClientGrpcProxy, ClientProxyFactory, type GrpcOptions, Transport } from '@nestjs/microservices';
import { registerResolver } from '@tribune/client/grpc';
import { type Context, injectOnDemand } from '../injection/on-demand';

/** Those of Nest's gRPC client, without the address. */
export type GrpcServiceOptions = Omit<GrpcOptions['options'], 'url'>;

const tokens = new Map<string, Map<GrpcServiceOptions, symbol>>();

/**
 * Injects a `ClientGrpc` of `@nestjs/microservices`, whose calls are spread over the healthy instances of the service.
 */
export function InjectGrpcService(name: string, options: GrpcServiceOptions): ParameterDecorator & PropertyDecorator {
  const ofService = tokens.get(name) ?? new Map<GrpcServiceOptions, symbol>();
  tokens.set(name, ofService);
  const token = ofService.get(options) ?? Symbol(`gRPC service ${name}`);
  ofService.set(options, token);
  return injectOnDemand(token, {
    decorator: 'InjectGrpcService',
    members: ['getService', 'getClientByServiceName'],
    create: (context) => connect(context, name, options),
  });
}

function connect({ tribune, lifetime }: Context, name: string, options: GrpcServiceOptions): ClientGrpcProxy {
  registerResolver(tribune);
  const url = `tribune:///${name}`;
  const client = ClientProxyFactory.create({ transport: Transport.GRPC, options: { ...options, url } });
  lifetime.addEventListener('abort', () => void client.close(), { once: true });
  return client;
}
