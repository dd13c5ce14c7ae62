/** For tests only. */
export { addressSpellings } from './address-spellings';
