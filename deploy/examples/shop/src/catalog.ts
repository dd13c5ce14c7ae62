// The products and their prices, by HTTP.
import 'reflect-metadata';
import { hostname } from 'node:os';
import { Controller, Get, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import type { Config } from '@tribune/client';
import { grpcTransport } from '@tribune/client/grpc-api';
import { InjectConfig, TribuneModule } from '@tribune/nestjs';
import { CONFIG, PRODUCTS, type Settings } from './products';

@Controller('products')
class ProductController {
  constructor(@InjectConfig() private readonly config: Config<Settings>) {}

  @Get()
  all(): object {
    const { currency, discount } = this.config.current;
    const products = PRODUCTS.map(({ cents, ...product }) => ({
      ...product,
      price: `${((cents * (100 - discount)) / 10_000).toFixed(2)} ${currency}`,
    }));
    return { products, instance: hostname() };
  }
}

@Module({
  imports: [TribuneModule.forRoot({ client: { transport: grpcTransport }, register: { name: 'catalog' }, config: CONFIG })],
  controllers: [ProductController],
})
class CatalogModule {}

void NestFactory.create(CatalogModule).then((application) => application.enableShutdownHooks().listen(8080));
