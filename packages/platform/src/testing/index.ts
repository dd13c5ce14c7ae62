/** For tests only. */
export { TestAuthority } from './test-authority';
export { addressSpellings } from './address-spellings';
