import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { Controller, Get, type INestMicroservice, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { type ClientGrpc, GrpcMethod, type GrpcOptions, Transport } from '@nestjs/microservices';
import { freePort } from '@tribune/testkit';
import { firstValueFrom, type Observable } from 'rxjs';
import { TribuneModule } from '../src';
import { InjectGrpcService } from '../src/grpc';
import { Applications } from './applications';

const applications = new Applications();
const microservices: INestMicroservice[] = [];
beforeAll(() => applications.startAgent());
afterAll(async () => {
  await applications.closeAll();
  await Promise.all(microservices.map((one) => one.close()));
  await applications.agent.stop();
});

const GREETER = { package: 'greeter', protoPath: join(__dirname, 'greeter.proto') };
interface Greeting {
  readonly text: string;
  readonly instance: string;
}

/** The last one listens on one address of its machine alone, and does not name that. */
const PLACES = [
  { instance: 'a', transport: 'HTTP', host: '127.0.0.1', address: '127.0.0.1' },
  { instance: 'b', transport: 'gRPC', host: ownHost() },
];

function ownHost(): string {
  const own = Object.values(networkInterfaces()).flat();
  return own.find((one) => one!.family === 'IPv4' && !one!.internal)?.address ?? '127.0.0.1';
}

async function startGreeter({ instance, transport, host, address }: (typeof PLACES)[number]): Promise<void> {
  const port = await freePort();
  const register = { name: 'greeter', id: instance, address, port, drainMs: 0 };

  @Controller()
  class Greeter {
    @GrpcMethod('Greeter')
    greet({ name }: { name: string }): Greeting {
      return { text: `Hello ${name}`, instance };
    }
  }
  @Module({
    imports: [TribuneModule.forRoot({ client: applications.optionsFor(transport), register })],
    controllers: [Greeter],
  })
  class GreeterModule {}
  const microservice = await NestFactory.createMicroservice<GrpcOptions>(GreeterModule, {
    transport: Transport.GRPC,
    options: { ...GREETER, url: `${host}:${port}` },
    logger: ['error'],
  });
  microservices.push(microservice);
  await microservice.listen();
}

it('calls of a client are spread over the instances of a gRPC microservice', async () => {
  await Promise.all(PLACES.map(startGreeter));
  await applications.instances('greeter', 2);

  @Controller()
  class Door {
    constructor(@InjectGrpcService('greeter', GREETER) private readonly greeter: ClientGrpc) {}
    @Get()
    open(): Promise<Greeting> {
      const service = this.greeter.getService<{ greet(name: object): Observable<Greeting> }>('Greeter');
      return firstValueFrom(service.greet({ name: 'Ada' }));
    }
  }
  @Module({
    imports: [TribuneModule.forRoot({ client: applications.optionsFor('gRPC') })],
    controllers: [Door],
  })
  class App {}
  const url = await (await applications.start(App)).getUrl();
  const seen = new Set<string>();
  while (seen.size < 2) {
    const greeting = (await (await fetch(url)).json()) as Greeting;
    expect(greeting.text).toBe('Hello Ada');
    seen.add(greeting.instance);
  }
});
