/** The system has refused an operation that would succeed on the same files with other rights or more resources. */
const REFUSAL_CODES = /^(EACCES|EPERM|EROFS|EMFILE|ENFILE|ENOMEM|ENOSPC|EDQUOT|MODULE_NOT_FOUND|ERR_DLOPEN_FAILED)$/;
/** LevelDB reports the same refusals only by the C library's text. */
const REFUSAL_TEXTS =
  /^IO error: .*: (Permission denied|Operation not permitted|Read-only file system|Too many open files|Cannot allocate memory|Out of memory|No space left on device|(Disk q|Q)uota exceeded)/;
/** These come from a function that this version of Node lacks, or from a bug. */
const PROGRAM_ERRORS = ['TypeError', 'ReferenceError'];

/**
 * Whether reading stored data has failed because of the process or its machine. Such an error says nothing about the data, so it
 * must never lead to a repair, or to the advice to remove something.
 */
export function isEnvironmentError(error: unknown): boolean {
  if (typeof error !== 'object' || error === null) return false;
  const { name = '', code = '', message = '', cause } = error as Partial<NodeJS.ErrnoException>;
  const isRefusal = REFUSAL_CODES.test(code) || REFUSAL_TEXTS.test(message);
  return isRefusal || PROGRAM_ERRORS.includes(name) || isEnvironmentError(cause);
}
