// An agent does this only at its start, so the few bytes that Windows allocates for the results are not freed.
import { resolve } from 'node:path';
import { advapi32, checked, closeHandle, CURRENT_PROCESS, windowsError } from './api';
import { privateList } from './private-list';

const [TOKEN_QUERY, TOKEN_USER] = [8, 1];
const [SDDL_REVISION, FILE_OBJECT, DACL, PROTECTED_DACL] = [1, 1, 4, 0x80000004];

const DESCRIPTOR_BYTES_MAX = 66_000;
const [LOCAL_SYSTEM, SERVICE_LOGON] = ['S-1-5-18', 'S-1-5-6'];

/** Keeps ordinary users out of a file or directory, and out of all that inherits its access list. */
export function restrictAccess(path: string): void {
  const account = ownAccount();
  const isService = account === LOCAL_SYSTEM || isMemberOf(SERVICE_LOGON);
  const list = privateList(accessListOf(path), { account, isService });
  if (list === undefined) return;
  if (resolve(path) === resolve(path, '..')) throw new Error(`${path}: the agent does not restrict a whole drive`);
  setAccessList(path, list);
}

function setAccessList(path: string, text: string): void {
  const [descriptor, list] = [[0], [0]];
  const parse = advapi32(
    'int ConvertStringSecurityDescriptorToSecurityDescriptorW(str16, uint32_t, _Out_ intptr_t *, void *)',
  );
  checked(path, parse, text, SDDL_REVISION, descriptor, null);
  const listIn = advapi32('int GetSecurityDescriptorDacl(intptr_t, _Out_ int *, _Out_ intptr_t *, _Out_ int *)');
  checked(path, listIn, descriptor[0], [0], list, [0]);
  const set = advapi32('uint32_t SetNamedSecurityInfoW(str16, int, uint32_t, void *, void *, intptr_t, void *)');
  const code = set(path, FILE_OBJECT, PROTECTED_DACL, null, null, list[0], null);
  if (code !== 0) throw windowsError(path, code);
}

/** Returns the access list in the notation of Windows (SDDL). */
function accessListOf(path: string): string {
  const [descriptor, text] = [Buffer.alloc(DESCRIPTOR_BYTES_MAX), [null]];
  const read = advapi32('int GetFileSecurityW(str16, uint32_t, void *, uint32_t, _Out_ uint32_t *)');
  const print = advapi32(
    'int ConvertSecurityDescriptorToStringSecurityDescriptorW(void *, uint32_t, uint32_t, _Out_ str16 *, void *)',
  );
  checked(path, read, path, DACL, descriptor, descriptor.length, [0]);
  checked(path, print, descriptor, SDDL_REVISION, DACL, text, null);
  return text[0] ?? '';
}

function isMemberOf(group: string): boolean {
  const [sid, isMember] = [[0], [0]];
  checked(group, advapi32('int ConvertStringSidToSidW(str16, _Out_ intptr_t *)'), group, sid);
  checked(group, advapi32('int CheckTokenMembership(intptr_t, intptr_t, _Out_ int *)'), 0, sid[0], isMember);
  return isMember[0] !== 0;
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
