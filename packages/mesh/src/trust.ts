import { CERTIFICATE_ROOT, ownTrust, type Trust } from '@tribune/model';
import type { Configuration } from './configuration';

export type { Trust };

export const trustIn = (configuration: Configuration): Trust =>
  configuration.once('trust', () => ownTrust(configuration.rows(CERTIFICATE_ROOT)));
