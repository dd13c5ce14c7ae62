import type { FormerFault } from '../run';

const REPLICATION = 'lib/federation/dist/replication';
const STREAM = 'lib/federation/dist/peering/stream';
const isFederation = true;

/** The former faults that only several datacenters show. */
export const FEDERATION_FAULTS: Readonly<Record<string, FormerFault>> = {
  'unreviewed-copies': {
    ...{ isFederation, events: ['deleted-token'], seconds: 1, shows: /^revocation: .* says "true"/ },
    edits: [[`${REPLICATION}/acl/copy-review.js`, 'get isDue() {', 'get isDue() { return false;']],
  },
  'wiped-secondary': {
    ...{ isFederation, events: ['rebuilt-primary'], seconds: 1, shows: /^trueCopies: .(kv|config).* says "missing"/ },
    edits: [[`${REPLICATION}/source/identity.js`, 'continues(known, now) {', 'continues(known, now) { return true;']],
  },
  'remote-minority': {
    ...{
      isFederation,
      events: ['split-primary'],
      seconds: 1,
      shows: /^(trueAnswers|trueCopies|revocation): .* at dc2/,
    },
    edits: [['lib/protocol/dist/link/leader-probe.js', 'async probe() {', 'async probe() { return;']],
  },
  'late-exports': {
    ...{ isFederation, events: [], seconds: 120, shows: /^trueCopies: .*peer=/ },
    edits: [[`${STREAM}/own-exports.js`, '[...mesh.watch, ...watch]', 'watch']],
  },
  'restored-imports': {
    ...{ isFederation, events: ['restored-peer'], seconds: 1, shows: /^trueCopies: .*peer=dc1/ },
    edits: [[`${STREAM}/peer-stream.js`, 'view.tables.indexes.floor !== floor', 'false']],
  },
};
