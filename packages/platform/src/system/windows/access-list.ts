// An agent does this once, so the few bytes that Windows allocates for the results are not freed.
import { advapi32, checked, closeHandle, windowsError } from './api';

const [CURRENT_PROCESS, TOKEN_QUERY, TOKEN_USER] = [-1, 8, 1];
const [SDDL_REVISION, FILE_OBJECT, DACL, PROTECTED_DACL] = [1, 1, 4, 0x80000004];

/** This matches a list that this file has made, for any account. */
const RESTRICTED = /^D:P(AI)?\(A;OICI;FA;;;SY\)\(A;OICI;FA;;;BA\)\(A;OICI;FA;;;(LS|NS|S-1-5-(21|80)-[\d-]+)\)$/;

/** Gives only this account, the system and administrators access to a directory, and to all that inherits its access list. */
export function restrictAccess(path: string): void {
  // An administrator who starts the agent by hand must not lock the account of its service out.
  if (RESTRICTED.test(accessListOf(path))) return;
  const entries = ['SY', 'BA', ownAccount()].map((account) => `(A;OICI;FA;;;${account})`);
  const [descriptor, list] = [[0], [0]];
  const parse = advapi32(
    'int ConvertStringSecurityDescriptorToSecurityDescriptorW(str16, uint32_t, _Out_ intptr_t *, void *)',
  );
  checked(path, parse, `D:P${entries.join('')}`, SDDL_REVISION, descriptor, null);
  const listIn = advapi32('int GetSecurityDescriptorDacl(intptr_t, _Out_ int *, _Out_ intptr_t *, _Out_ int *)');
  checked(path, listIn, descriptor[0], [0], list, [0]);
  const set = advapi32('uint32_t SetNamedSecurityInfoW(str16, int, uint32_t, void *, void *, intptr_t, void *)');
  const code = set(path, FILE_OBJECT, PROTECTED_DACL, null, null, list[0], null);
  if (code !== 0) throw windowsError(path, code);
}

/** Returns the access list in the notation of Windows (SDDL), or '' if it cannot be read. */
function accessListOf(path: string): string {
  const [descriptor, text] = [Buffer.alloc(4_096), [null]];
  const read = advapi32('int GetFileSecurityW(str16, uint32_t, void *, uint32_t, _Out_ uint32_t *)');
  const print = advapi32(
    'int ConvertSecurityDescriptorToStringSecurityDescriptorW(void *, uint32_t, uint32_t, _Out_ str16 *, void *)',
  );
  if (read(path, DACL, descriptor, descriptor.length, [0])) print(descriptor, SDDL_REVISION, DACL, text, null);
  return text[0] ?? '';
}

function ownAccount(): string {
  const what = 'the account of this process';
  const [token, user, text] = [[0], Buffer.alloc(256), [null]];
  checked(
    what,
    advapi32('int OpenProcessToken(intptr_t, uint32_t, _Out_ intptr_t *)'),
    CURRENT_PROCESS,
    TOKEN_QUERY,
    token,
  );
  const read = advapi32('int GetTokenInformation(intptr_t, int, void *, uint32_t, _Out_ uint32_t *)');
  checked(what, read, token[0], TOKEN_USER, user, user.length, [0]);
  closeHandle(token[0]!);
  checked(what, advapi32('int ConvertSidToStringSidW(intptr_t, _Out_ str16 *)'), user.readBigInt64LE(), text);
  return text[0]!;
}
