import type { AgentConfig } from '@tribune/config';

/** The manual of 0.3.0 recommended this pattern for Spring. */
const ANY_STATUS_UP = String.raw`"status":\s*"UP"`;

export function lenientChecks(config: AgentConfig | undefined): readonly string[] {
  const checks = config ? [...config.checks, ...config.services.flatMap((service) => service.checks)] : [];
  return checks
    .filter(({ expectedBody }) => expectedBody === ANY_STATUS_UP)
    .map(
      ({ http }) =>
        `The expected_body for ${http} also passes if only one component is UP. Copy it from the manual again.`,
    );
}
