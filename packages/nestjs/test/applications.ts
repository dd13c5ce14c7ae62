import { resolve } from 'node:path';
import { type INestApplication, type Type } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { Tribune, type TribuneOptions } from '@tribune/client';
import { grpcTransport } from '@tribune/client/grpc-api';
import { startTribune, type TestAgent } from '@tribune/client/testing';

const BINARY = resolve(__dirname, '../../cli/bin/tribune.cjs');

export const TRANSPORTS = ['HTTP', 'gRPC'];

/** An agent, and the applications of a test file. */
export class Applications {
  agent!: TestAgent;
  tribune!: Tribune;
  private readonly running: INestApplication[] = [];

  async startAgent(configuration?: Record<string, unknown>): Promise<void> {
    this.agent = await startTribune({ binary: BINARY, configuration });
    this.tribune = new Tribune({ address: this.agent.address });
  }

  optionsFor(transport: string): TribuneOptions {
    const { address, grpcAddress } = this.agent;
    return transport === 'gRPC' ? { transport: grpcTransport, address: grpcAddress } : { address };
  }

  async start(module: Type): Promise<INestApplication> {
    const application = await NestFactory.create(module, { logger: ['warn', 'error'] });
    this.running.push(application);
    await application.listen(0, '127.0.0.1');
    return application;
  }

  async closeAll(): Promise<void> {
    await Promise.all(this.running.splice(0).map((application) => application.close()));
  }

  /** Resolves when the service has this many instances. */
  async instances(name: string, count: number): Promise<void> {
    for await (const { length } of this.tribune.services.watch(name)) if (length === count) return;
  }
}
