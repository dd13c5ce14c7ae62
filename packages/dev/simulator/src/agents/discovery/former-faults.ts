import type { FormerFault } from '../run';

const SYNC = 'health-runner/dist/sync';
const RECALL = 'lib/replica/dist/stored/recall.js';
const isDiscovery = true;

/** The former faults that only the model of the world finds. */
export const DISCOVERY_FAULTS: Readonly<Record<string, FormerFault>> = {
  'lasting-clean-up': {
    ...{ isDiscovery, incidents: [], seconds: 90, shows: /^trueAnswers: .* omits web/ },
    edits: [['health-runner/dist/local/recoveries.js', 'review(id) {', 'review(id) { return false;']],
  },
  'dead-health-runner': {
    isDiscovery,
    layout: 'apart',
    incidents: ['absent-health-runner'],
    seconds: 3,
    shows: /^trueAnswers: /,
    edits: [['launcher/dist/node/owner/absences.js', 'get missing() {', 'get missing() { return [];']],
  },
  'lost-node': {
    ...{ isDiscovery, incidents: ['deregistered-node'], seconds: 3, shows: /^trueAnswers: (.* omits|PUT .session)/ },
    edits: [['raft-core/dist/leader-duties/reconcile-members.js', 'observe(deltas) {', 'observe(deltas) { return;']],
  },
  'erased-answers': {
    ...{ isDiscovery, switches: ['no-tls'], incidents: ['rebuild'], seconds: 10, shows: /^outageAnswers: .* fails/ },
    edits: [
      ['lib/replica/dist/partial-view.js', 'ignores(event) {', 'ignores(event) { return false;'],
      ['lib/replica/dist/stored/succession.js', 'meet(history) {', 'meet(history) { return false;'],
    ],
  },
  'older-answer': {
    ...{ isDiscovery, incidents: ['outage'], seconds: 110, shows: /^outageAnswers: .* goes back/ },
    edits: [
      [RECALL, 'b.revision - a.revision || b.confirmedMs - a.confirmedMs', '0'],
      [RECALL, 'hasGivenNewer(question, revision) {', 'hasGivenNewer(question, revision) { return false;'],
    ],
  },
  'late-sync': {
    ...{ isDiscovery, incidents: ['restore'], seconds: 3, shows: /^trueAnswers: .* (omits newcomer|returns leaver)/ },
    edits: [[`${SYNC}/catalog-watch.js`, 'notice(isReplaced) {', 'notice(isReplaced) { return;']],
  },
  'denied-deregistration': {
    ...{ isDiscovery, incidents: ['tokenless-agent'], seconds: 3, shows: /^trueAnswers: .* returns tokenless/ },
    edits: [[`${SYNC}/removed-rows.js`, 'registrantOf(command) {', 'registrantOf(command) { return;']],
  },
  'skipped-threshold': {
    ...{ isDiscovery, incidents: ['rolling-restart'], seconds: 3, shows: /^trueAnswers: .* omits patient/ },
    edits: [['health-runner/dist/core/check-state.js', '        failures: 0,', 'failures: Infinity,']],
  },
  'forgetful-registration': {
    ...{ isDiscovery, incidents: [], seconds: 60, shows: /^(trueAnswers|regularProbes): / },
    edits: [
      [
        'health-runner/dist/local/registrar.js',
        'registry.add(definition, {',
        'if (!fromFile) await registry.remove(definition.checkId); registry.add(definition, {',
      ],
    ],
  },
};
