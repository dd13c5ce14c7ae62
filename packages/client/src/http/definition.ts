import { aimedChecks, type AimedCheck, type ServiceDefinition } from '../services/definition';

/** Returns the definition as the HTTP API reads it. `host` is where checks find the instance, or '' if the servers know that. */
export function bodyOf(definition: ServiceDefinition, host: string): Readonly<Record<string, unknown>> {
  const { name, id, port, address, tags, meta, weight } = definition;
  return {
    Name: name,
    ID: id,
    Port: port,
    Address: address,
    Tags: tags,
    Meta: meta,
    Weights: weight === undefined ? undefined : { Passing: weight, Warning: 1 },
    Checks: aimedChecks(definition, host).map(checkOf),
  };
}

const checkOf = ({ http, tcp, grpc, intervalMs, timeoutMs }: AimedCheck): object => ({
  HTTP: http,
  TCP: tcp,
  GRPC: grpc,
  Interval: `${intervalMs}ms`,
  Timeout: `${timeoutMs}ms`,
});
