import {
  Controller,
  Get,
  Inject,
  Injectable,
  Module,
  type MiddlewareConsumer,
  type OnModuleDestroy,
} from '@nestjs/common';
import { ModuleRef, NestFactory } from '@nestjs/core';
import { HealthCheckService, TerminusModule } from '@nestjs/terminus';
import type { Config, ServiceBalancer, Tribune } from '@tribune/client';
import { eventually } from '@tribune/testkit';
import { z } from 'zod';
import { InjectConfig, InjectService, InjectTribune, TribuneHealthIndicator, TribuneModule } from '../src';
import { Applications, TRANSPORTS } from './applications';

const applications = new Applications();
beforeAll(() => applications.startAgent());
afterEach(() => applications.closeAll());
afterAll(() => applications.agent.stop());

const client = (): { address: string } => ({ address: applications.agent.address });
const register = { name: 'orders', drainMs: 0 };

describe('registration', () => {
  @Controller()
  class Orders {
    @Get()
    all(): string[] {
      return ['one'];
    }
  }

  it.each(TRANSPORTS)('over %s, an application is in the catalog with its port while it listens', async (transport) => {
    const options = { client: applications.optionsFor(transport), register };
    @Module({ imports: [TribuneModule.forRoot(options)], controllers: [Orders] })
    class App {}
    const application = await applications.start(App);
    await applications.instances('orders', 1);
    const [instance] = await applications.tribune.services.instances('orders');
    expect(`http://127.0.0.1:${instance!.port}`).toBe(await application.getUrl());
    await application.close();
    expect(await applications.tribune.services.instances('orders')).toEqual([]);
  });

  it.each([
    [{ port: 1 }, 'nothing accepts connections on port 1 of this machine'],
    [{ lease: { ttlMs: 1 } }, 'Invalid TTL'],
  ])('a registration with %j fails with its reason', async (wrong, reason) => {
    const { setTimeout: realTimeout } = globalThis;
    const sooner = (run, ms, ...rest) => realTimeout(run, 'port' in wrong && ms === 10_000 ? 1 : ms, ...rest);
    const timers = jest.spyOn(globalThis, 'setTimeout').mockImplementation(sooner as typeof setTimeout);
    @Module({ imports: [TribuneModule.forRoot({ client: client(), register: { ...register, ...wrong } })] })
    class App {}
    const application = await applications.start(App).finally(() => timers.mockRestore());
    const indicator = application.get(TribuneHealthIndicator);
    await eventually(reason, () => indicator.isReady().tribune.message?.includes(reason));
  });

  it('no other module ends before the last request', async () => {
    const order: string[] = [];
    @Injectable()
    class Database implements OnModuleDestroy {
      constructor(@InjectTribune() private readonly tribune: Tribune) {}
      async onModuleDestroy(): Promise<void> {
        order.push(`${(await this.tribune.services.instances('orders')).length} instances`);
      }
    }
    @Module({ providers: [Database] })
    class DatabaseModule {}
    @Module({ imports: [TribuneModule.forRoot({ client: client(), register }), DatabaseModule], providers: [Database] })
    class App {}
    const application = await applications.start(App);
    await applications.instances('orders', 1);
    await application.close();
    expect(order).toEqual(['0 instances', '0 instances']);
  });

  it('without an agent, the application works and is registered later', async () => {
    @Module({
      imports: [TribuneModule.forRoot({ client: { address: 'http://127.0.0.1:1', timeoutMs: Infinity }, register })],
      controllers: [Orders],
    })
    class App {}
    const application = await applications.start(App);
    const answer = await fetch(await application.getUrl());
    expect(await answer.json()).toEqual(['one']);
    // The attempt to register has no time limit, so this would hang if it waited for that.
    await application.close();
  });
});

describe('the terminus indicator', () => {
  @Controller('ready')
  class Ready {
    constructor(
      @Inject(HealthCheckService) private readonly health: HealthCheckService,
      @Inject(TribuneHealthIndicator) private readonly tribune: TribuneHealthIndicator,
    ) {}
    @Get()
    check(): unknown {
      return this.health.check([() => this.tribune.isReady()]);
    }
  }

  it('is up from the registration until the application begins to end', async () => {
    // The application stays in its drain, whose first step is a request, until the test lets that pass.
    let resume = (): void => undefined;
    const resumed = new Promise<void>((resolve) => (resume = resolve));
    const held = async (url: string, init: RequestInit): Promise<Response> => {
      if (url.includes('/release/')) await resumed;
      return fetch(url, init);
    };
    @Module({
      imports: [
        TribuneModule.forRoot({ client: { ...client(), fetch: held, timeoutMs: Infinity }, register }),
        TerminusModule.forRoot({ logger: false }),
      ],
      controllers: [Ready],
    })
    class App {}
    const application = await applications.start(App);
    const url = `${await application.getUrl()}/ready`;
    const status = async (): Promise<number> => (await fetch(url)).status;
    await eventually('ready', async () => (await status()) === 200);
    const closed = application.close();
    await eventually('no longer ready', async () => (await status()) === 503);
    const { error } = (await (await fetch(url)).json()) as { error: unknown };
    expect(error).toEqual({ tribune: { status: 'down', message: 'The application ends' } });
    resume();
    await closed;
  });
});

describe('what is injected', () => {
  const settings = z.object({ limit: z.coerce.number() });
  type Settings = z.infer<typeof settings>;

  @Controller()
  class Shop {
    constructor(
      @InjectConfig() private readonly config: Config<Settings>,
      @InjectService('orders') private readonly orders: ServiceBalancer,
    ) {}
    @Get()
    async first(): Promise<{ orders: unknown; limit: number }> {
      return { orders: await (await this.orders.fetch('/orders')).json(), limit: this.config.current.limit };
    }
  }

  @Controller('orders')
  class Orders {
    @Get()
    all(): string[] {
      return ['one'];
    }
  }

  it.each(TRANSPORTS)('live configuration, and clients of other services, over %s', async (transport) => {
    await applications.tribune.kv.set('config/shop/limit', 1);
    const config = { schema: settings, prefixes: ['config/shop/'] };
    const options = { client: applications.optionsFor(transport), register, config };
    @Module({ imports: [TribuneModule.forRootAsync({ useFactory: () => options })], controllers: [Shop, Orders] })
    class App {}
    const url = await (await applications.start(App)).getUrl();
    const answer = async (): Promise<{ limit: number; orders?: unknown }> => (await fetch(url)).json() as never;
    await eventually('the application knows its instance', async () => (await answer()).orders !== undefined);
    expect(await answer()).toEqual({ orders: ['one'], limit: 1 });
    await applications.tribune.kv.set('config/shop/limit', 2);
    await eventually('the new limit', async () => (await answer()).limit === 2);
  });

  it('a middleware gets its values, and a class outside the modules is told why it does not', async () => {
    await applications.tribune.kv.set('config/gate/limit', 3);
    @Injectable()
    class Gate {
      constructor(
        @InjectConfig({ schema: settings, prefixes: ['config/gate/'] }) private readonly config: Config<Settings>,
        @InjectService('gate') private readonly gates: ServiceBalancer,
      ) {}
      use(_request, response): void {
        response.json([this.config.current.limit, this.gates.instances]);
      }
    }
    @Injectable()
    class Stray {
      constructor(@InjectService('stray') readonly strays: ServiceBalancer) {}
    }
    @Module({ imports: [TribuneModule.forRoot({ client: client() })], controllers: [Orders] })
    class App {
      configure(consumer: MiddlewareConsumer): void {
        consumer.apply(Gate).forRoutes(Orders);
      }
    }
    const application = await applications.start(App);
    expect(await (await fetch(`${await application.getUrl()}/orders`)).json()).toEqual([3, []]);
    const { strays } = await application.get(ModuleRef).create(Stray);
    expect(() => strays.instances).toThrow('@InjectService() has injected nothing: add Stray to the providers');
  });

  it('an application does not start with an invalid configuration', async () => {
    await applications.tribune.kv.set('config/shop/limit', 'many');
    const own = { schema: settings, prefixes: ['config/shop/'] };
    @Injectable()
    class Limits {
      constructor(@InjectConfig(own) readonly config: Config<Settings>) {}
    }
    @Module({ imports: [TribuneModule.forRoot({ client: client() })], providers: [Limits] })
    class App {}
    await expect(NestFactory.create(App, { logger: false, abortOnError: false })).rejects.toThrow('limit');
  });
});
