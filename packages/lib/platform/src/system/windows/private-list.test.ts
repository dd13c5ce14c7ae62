import { privateList } from './private-list';

const ADMINISTRATOR = { account: 'S-1-5-21-1-2-3-1001', isService: false };
const SERVICE = { account: 'S-1-5-20', isService: true };
const FULL = '(A;OICI;FA;;;SY)(A;OICI;FA;;;BA)';
const BELOW_DRIVE = 'D:AI(A;OICIID;0x1200a9;;;BU)(A;ID;0x1301bf;;;AU)(A;OICIIOID;SDGXGWGR;;;AU)';

test('a service takes the place of ordinary users', () => {
  expect(privateList(BELOW_DRIVE, SERVICE)).toBe(
    `D:P(A;OICI;0x1200a9;;;S-1-5-20)(A;;0x1301bf;;;S-1-5-20)(A;OICIIO;SDGXGWGR;;;S-1-5-20)${FULL}`,
  );
});

test('a start by an administrator locks the service out neither before nor after its first start', () => {
  const byHand = privateList(BELOW_DRIVE, ADMINISTRATOR)!;
  expect(byHand).toContain('(A;;0x1301bf;;;SU)');
  expect(byHand).not.toMatch(/;[AB]U\)/);
  const byService = privateList(byHand, SERVICE)!;
  expect(byService).toContain('(A;;0x1301bf;;;S-1-5-20)');
  expect(byService).not.toContain(';SU)');
  expect(privateList(byService, ADMINISTRATOR)).toBeUndefined();
});

test('named accounts and denials stay', () => {
  expect(privateList('D:(D;ID;FA;;;BG)(A;OICIID;FR;;;LS)(A;;FR;;;S-1-5-21-1-2-3-513)', SERVICE)).toBe(
    `D:P(D;;FA;;;BG)(A;OICI;FR;;;LS)(A;;FR;;;S-1-5-20)${FULL}`,
  );
  expect(privateList(`D:PAI${FULL}(A;OICI;FR;;;S-1-5-80-1-2-3-4-5)`, SERVICE)).toBeUndefined();
});

test.each(['', 'D:NO_ACCESS_CONTROL'])('the list "%s" is open to everyone', (list) => {
  expect(privateList(list, SERVICE)).toBe(`D:P(A;OICI;FA;;;S-1-5-20)${FULL}`);
});
