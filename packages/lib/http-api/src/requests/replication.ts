import { bool, list, preset, record, text } from '../type';

export const keyRuleRequest = record('KeyRule', {
  Source: text,
  Prefix: text,
  Destination: text,
  Exclude: list(text),
  BothWays: bool,
  Conflict: preset(text, 'newest'),
  DryRun: bool,
});

export const fingerprintsRequest = list(record('Fingerprint', { Kind: text, ID: text, Version: text }));
