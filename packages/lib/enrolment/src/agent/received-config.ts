import type { IssuedCertificate } from '@tribune/platform';

/** What the servers gave this agent with `auto_config`. Secret. */
export interface ReceivedConfig {
  /** JSON object with keys of configuration files. */
  readonly settings: string;
  readonly issued: IssuedCertificate;
}
