export { Founder, readFounding, withFounding } from './founding';
export { enrolmentOf, type Enrolment } from './serve-enrolment';
export { serverCertificate } from './server-certificate';
export { trustIssued } from './trust-issued';
export { internalRpcFiles } from './server-key-pair';
