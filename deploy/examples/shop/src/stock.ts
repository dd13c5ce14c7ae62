// How many units there are, by gRPC. One of the containers orders new ones.
import 'reflect-metadata';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { Controller, Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { GrpcMethod, type GrpcOptions, Transport } from '@nestjs/microservices';
import type { Tribune } from '@tribune/client';
import { grpcTransport } from '@tribune/client/grpc-api';
import { InjectTribune, LeaderInterval, LeaderOnly, TribuneModule } from '@tribune/nestjs';
import { PRODUCTS } from './products';

const PORT = 50051;
const UNITS_ORDERED = 10;

interface Units {
  readonly units: number;
  readonly taken?: boolean;
  readonly instance: string;
}

const keyOf = (product: string): string => `shop/stock/${product}`;

@Controller()
class StockController {
  constructor(@InjectTribune() private readonly tribune: Tribune) {}

  @GrpcMethod('Stock')
  async count({ id }: { id: string }): Promise<Units> {
    const entry = await this.tribune.kv.get(keyOf(id));
    return { units: entry?.json<number>() ?? 0, instance: hostname() };
  }

  @GrpcMethod('Stock')
  async take({ id }: { id: string }): Promise<Units> {
    let [units, taken] = [0, false];
    // The function is called again if another container was faster.
    await this.tribune.kv.update(keyOf(id), (entry) => {
      const before = entry?.json<number>() ?? 0;
      taken = before > 0;
      return (units = taken ? before - 1 : 0);
    });
    return { units, taken, instance: hostname() };
  }
}

/** Runs in one container only. If that dies, another one goes on. */
@Injectable()
@LeaderOnly()
class Purchasing {
  constructor(@InjectTribune() private readonly tribune: Tribune) {}

  @LeaderInterval(500)
  async order(): Promise<void> {
    await this.tribune.kv.set('shop/purchasing', hostname());
    for (const { id } of PRODUCTS)
      await this.tribune.kv.update(keyOf(id), (entry) => entry?.json<number>() || UNITS_ORDERED);
  }
}

@Module({
  imports: [TribuneModule.forRoot({ client: { transport: grpcTransport }, register: { name: 'stock', port: PORT } })],
  controllers: [StockController],
  providers: [Purchasing],
})
class StockModule {}

const options = { package: 'stock', protoPath: join(__dirname, 'stock.proto'), url: `0.0.0.0:${PORT}` };
void NestFactory.createMicroservice<GrpcOptions>(StockModule, { transport: Transport.GRPC, options }).then(
  (application) => application.enableShutdownHooks().listen(),
);
