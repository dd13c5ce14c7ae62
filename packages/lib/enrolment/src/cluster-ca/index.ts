export { HeldCa } from './held-ca';
export { CaKeeper } from './ca-keeper';
