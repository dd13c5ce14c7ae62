import { runDrill } from '../outside-jest';

// `npm run sim -- drills` also runs the others, whose promises have quick tests in their own packages.
test.each([
  'invisibleRestart',
  'visibleShutdown',
  'enablingAcls',
  'changingAddresses',
  'compromisedClient',
  'compromisedServer',
  'rebuiltComponents',
  'storedAnswers',
  'revokedAnswers',
  'deniedAnswers',
  'agedAnswers',
  'formerAnswers',
  'mergedAnswers',
  'localRegistry',
  'dnsNames',
  'absences',
  'authorizations',
  'repeatedReads',
  'reusedNamespace',
  'removedInstances',
  'vaultLogin',
] as const)('the drill %s passes', (name) => runDrill(name, { seed: 1 }));

test.each(['storedAnswers', 'agedAnswers', 'authorizations'] as const)(
  'the drill %s passes under a rate limit',
  (name) => runDrill(name, { seed: 2 }),
);
