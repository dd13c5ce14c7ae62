import { Injectable, Module } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';
import { type Election, type ElectionOptions, Tribune } from '@tribune/client';
import { LeaderInterval, LeaderOnly, type OnElected, TribuneModule } from '../src';

/** Tells its parent what it does as the leader. */
@Injectable()
@LeaderOnly('jobs/reports')
class ReportWriter implements OnElected {
  onElected(_signal: AbortSignal, fencingToken: number): void {
    process.send!({ elected: fencingToken });
  }

  @LeaderInterval(20)
  write(_signal: AbortSignal, fencingToken: number): void {
    process.send!({ written: fencingToken });
  }
}

/** With the default TTL and lock delay, the successor of a killed leader waits for more than half a minute. */
class ImpatientTribune extends Tribune {
  override elect(key: string, options: ElectionOptions): Election {
    return super.elect(key, { ...options, ttlMs: 3_000 });
  }
}
const withShortLockDelay = (body: unknown): string => JSON.stringify({ ...JSON.parse(String(body)), LockDelay: '1s' });
const client = new ImpatientTribune({
  fetch: (url, init) =>
    fetch(url, url.includes('/session/create') ? { ...init, body: withShortLockDelay(init.body) } : init),
});

@Module({ imports: [TribuneModule.forRoot({ client })], providers: [ReportWriter] })
class ReportModule {}

void NestFactory.createApplicationContext(ReportModule, { logger: ['error'] }).then((application) =>
  application.enableShutdownHooks(),
);
