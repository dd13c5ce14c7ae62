// What customers see. It finds the other two services in the catalog.
import 'reflect-metadata';
import { hostname } from 'node:os';
import { join } from 'node:path';
import { Controller, Get, Module, type OnModuleInit, Param, Post } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { ClientGrpc } from '@nestjs/microservices';
import type { ServiceBalancer } from '@tribune/client';
import { grpcTransport } from '@tribune/client/grpc-api';
import { InjectService, TribuneModule } from '@tribune/nestjs';
import { InjectGrpcService } from '@tribune/nestjs/grpc';
import { firstValueFrom, type Observable, retry } from 'rxjs';

interface Stock {
  count(product: { id: string }): Observable<{ units: number; instance: string }>;
  take(product: { id: string }): Observable<{ units: number; taken: boolean }>;
}

interface Catalog {
  readonly products: readonly { readonly id: string; readonly name: string; readonly price: string }[];
  readonly instance: string;
}

@Controller()
class ShopController implements OnModuleInit {
  private stock!: Stock;

  constructor(
    @InjectService('catalog') private readonly catalog: ServiceBalancer,
    @InjectGrpcService('stock', { package: 'stock', protoPath: join(__dirname, 'stock.proto') })
    private readonly grpc: ClientGrpc,
  ) {}

  onModuleInit(): void {
    this.stock = this.grpc.getService('Stock');
  }

  @Get()
  async all(): Promise<object> {
    const { products, instance } = (await (await this.catalog.fetch('/products')).json()) as Catalog;
    // Reading again does no harm, if the container dies that was asked.
    const count = (id: string): Observable<{ units: number; instance: string }> =>
      this.stock.count({ id }).pipe(retry({ count: 3, delay: 200 }));
    const counts = await Promise.all(products.map(({ id }) => firstValueFrom(count(id))));
    return {
      products: products.map((product, i) => ({ ...product, units: counts[i]!.units })),
      answeredBy: { shop: hostname(), catalog: instance, stock: counts.map((count) => count.instance) },
    };
  }

  @Post('orders/:id')
  order(@Param('id') id: string): Promise<object> {
    return firstValueFrom(this.stock.take({ id }));
  }
}

@Module({
  imports: [TribuneModule.forRoot({ client: { transport: grpcTransport }, register: { name: 'shop' } })],
  controllers: [ShopController],
})
class ShopModule {}

void NestFactory.create(ShopModule).then((application) => application.enableShutdownHooks().listen(8080));
