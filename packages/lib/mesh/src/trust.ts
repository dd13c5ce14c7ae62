import { CERTIFICATE_ROOT, ownTrust, TENANCY, type Trust } from '@tribune/model';
import type { Configuration } from './configuration';

export type { Trust };

export const trustIn = (configuration: Configuration): Trust =>
  configuration.once('trust', () => {
    // Every proxy reads this, and so is woken when the switch for tenants changes.
    configuration.rows(TENANCY.kind);
    return ownTrust(configuration.rows(CERTIFICATE_ROOT));
  });
