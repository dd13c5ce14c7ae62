import { FORMER_FAULTS, withFormerFault } from './former-faults';

test.each(Object.entries(FORMER_FAULTS))('the former fault %s can be put back into the current code', (_name, fault) =>
  expect(withFormerFault(fault, () => Promise.resolve('applied'))).resolves.toBe('applied'),
);
