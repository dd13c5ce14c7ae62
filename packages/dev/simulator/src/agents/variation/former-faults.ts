import type { FormerFault } from '../run';

/** The agents run release 0.5.0 itself, which has these faults. */
const RELEASE = { edits: [], seconds: 3, builds: { current: '8e7876b6929cd3be221eff4fabad38124d677f87' } };
const FROM_0_4 = { ...RELEASE.builds, previous: 'eab2cbb261d06128885237c3ae3e4f9981de39b8' };
const ACL_COPIES = 'lib/federation/dist/replication/acl';
const DISCOVERY = { ...RELEASE, isDiscovery: true };
const FEDERATION = { ...RELEASE, isFederation: true, shows: /^validTokens: .* local token/ };

/** The former faults that show only with a switch. */
export const VARIED_FAULTS: Readonly<Record<string, FormerFault>> = {
  'stalled-response': {
    switches: ['small-sizes'],
    faults: [],
    seconds: 5,
    shows: /^(noMissedChanges|completeStreams|convergence|noHangs|a healthy cluster has saved no snapshot)/,
    edits: [['lib/protocol/dist/link/exchange/received-message.js', 'this.giveCredit(this.owedBytes);', '']],
  },
  'upgraded-secondary': { ...FEDERATION, builds: FROM_0_4, switches: ['upgrade'], events: [] },
  'slow-takeover': {
    ...FEDERATION,
    // In 0.5.0, the fault above would hide this one. The first edit gives the primary the behavior of 0.4.0 and of Consul.
    builds: {},
    edits: [
      [`${ACL_COPIES}/copy-comparison.js`, 'internal/acl/compare', 'none'],
      [`${ACL_COPIES}/copy-review.js`, 'async copyRules() {', 'async copyRules() { return false;'],
      [`${ACL_COPIES}/copy-trust.js`, '{ deadlineMs, isRefused: false }', '{ deadlineMs, isRefused: true }'],
    ],
    switches: ['short-ttls'],
    events: ['degraded'],
  },
  'limited-answers': {
    ...DISCOVERY,
    switches: ['rate-limits'],
    incidents: ['outage'],
    shows: /^outageAnswers: the named/,
  },
  'ended-backups': {
    ...DISCOVERY,
    builds: {},
    edits: [['launcher/dist/components/secret-holder.js', "[given, ''].includes(this.secret())", 'true']],
    switches: ['snapshots'],
    incidents: ['rebuild'],
    shows: /^scheduledWork/,
  },
  'undone-reload': {
    ...DISCOVERY,
    switches: ['apart', 'operator'],
    incidents: ['replaced-gossip'],
    shows: /^trueReloads/,
  },
  'frozen-gateway': { ...DISCOVERY, switches: ['apart'], incidents: ['absent-raft-core'], shows: /^readyFrontEnds/ },
  'outdated-members': {
    ...DISCOVERY,
    switches: ['apart', 'operator'],
    incidents: ['absent-gossip'],
    shows: /^trueAnswers: .* returns .* node failed/,
  },
  'displaced-gossip': {
    ...DISCOVERY,
    switches: ['apart', 'operator'],
    incidents: ['replaced-raft-core'],
    shows: /^(timelyEnds: the end of a session|trueAnswers: .* omits resident)/,
  },
};
