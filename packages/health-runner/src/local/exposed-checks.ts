import { joinHostPort } from '@tribune/platform';
import { maskedUrl, type CheckDefinition, type JsonObject } from '@tribune/model';
import { kindOf } from '../checks/probe-of';
import type { PortRange } from '../options';
import type { LocalServiceRecord } from './local-records';

/** How a check is run. */
export interface CheckRoute {
  /** Where the proxy passes the check on; 0: it goes to the service itself. */
  readonly exposedPort: number;
  readonly definition: CheckDefinition;
}

/** Leads checks through the proxies of services that can only be reached in this way. */
export class ExposedChecks {
  private readonly ports = new Map<string, number>();

  constructor(private readonly range: PortRange) {}

  /** @param proxy that exposes the service of the check */
  route(definition: CheckDefinition, proxy: LocalServiceRecord | undefined): CheckRoute {
    const address = proxy?.service.address || '127.0.0.1';
    const port = proxy && targetOf(definition) ? this.portFor(definition.checkId) : undefined;
    if (port !== undefined) return { exposedPort: port, definition: rerouted(definition, address, port) };
    this.ports.delete(definition.checkId);
    return { exposedPort: 0, definition };
  }

  release(checkId: string): void {
    this.ports.delete(checkId);
  }

  /** The lowest that no other check has. */
  private portFor(checkId: string): number | undefined {
    const known = this.ports.get(checkId);
    if (known !== undefined) return known;
    const used = new Set(this.ports.values());
    for (let port = this.range.min; port > 0 && port <= this.range.max; port++) {
      if (used.has(port)) continue;
      this.ports.set(checkId, port);
      return port;
    }
    return undefined;
  }
}

/** What servers tell the proxy of an exposed check. Undefined for checks that a proxy cannot pass on. */
export function targetOf(definition: CheckDefinition): JsonObject | undefined {
  const kind = kindOf(definition);
  if (kind === 'http') return definition.http.startsWith('http://') ? { HTTP: maskedUrl(definition.http) } : undefined;
  return kind === 'grpc' && !definition.grpcUseTls ? { GRPC: definition.grpc } : undefined;
}

function rerouted(definition: CheckDefinition, address: string, port: number): CheckDefinition {
  const target = joinHostPort(address, port);
  if (definition.http !== '')
    return { ...definition, http: definition.http.replace(/^http:\/\/[^/?#]*/, `http://${target}`) };
  return { ...definition, grpc: definition.grpc.replace(/^[^/]*/, target) };
}
