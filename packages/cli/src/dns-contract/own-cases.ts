import type { Case } from './cases';
import { loneInstance, lookUp } from './contract-check';
import { node, type Fixture } from './fixtures';

/* These cases of the core need a cluster that the check has started: one with a second datacenter, whose alerts nobody gets. */

export const OTHER_DATACENTER = 'dc2';
const OTHER_ADDRESS = '10.10.0.22';

/** The only instance fails after it was healthy, so it is protected. */
export const OWN_FIXTURES: readonly Fixture[] = [
  ['PUT /v1/config', { Kind: 'service-defaults', Name: '@protected', ProtectionThreshold: 0.5 }],
  loneInstance('@protected'),
  loneInstance('@protected', 'critical'),
];

/** The other datacenter has names of the gateway's own, with another address. */
export const OTHER_FIXTURES: readonly Fixture[] = [node('@foo', OTHER_ADDRESS, { Service: { Service: '@db' } })];

export const OWN_CASES: readonly Case[] = [
  lookUp('protected instance', '@protected'),
  ['service of another datacenter', `@db.service.${OTHER_DATACENTER}.consul`, 'A', [OTHER_ADDRESS]],
  ['service of another named datacenter', `@db.service.${OTHER_DATACENTER}.dc.consul`, 'A', [OTHER_ADDRESS]],
  ['node of another datacenter', `@foo.node.${OTHER_DATACENTER}.consul`, 'A', [OTHER_ADDRESS]],
];
