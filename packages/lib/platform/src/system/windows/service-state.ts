import { advapi32, checked } from './api';

const [SC_MANAGER_CONNECT, SERVICE_QUERY_STATUS] = [1, 4];
/** Windows numbers them from 1. */
export const STATES = [
  'Stopped',
  'StartPending',
  'StopPending',
  'Running',
  'ContinuePending',
  'PausePending',
  'Paused',
] as const;
export type ServiceState = (typeof STATES)[number];

/** Returns the state of a Windows service. Its errors have Consul's words. */
export function serviceState(name: string): ServiceState {
  const handles: number[] = [];
  const status = new Uint32Array(7);
  try {
    const connect = advapi32('intptr_t OpenSCManagerW(void *, void *, uint32_t)');
    handles.push(checked('error connecting to service manager', connect, null, null, SC_MANAGER_CONNECT));
    const open = advapi32('intptr_t OpenServiceW(intptr_t, str16, uint32_t)');
    handles.push(checked('error accessing service', open, handles[0], name, SERVICE_QUERY_STATUS));
    checked('error querying service status', advapi32('int QueryServiceStatus(intptr_t, void *)'), handles[1], status);
    return STATES[status[1]! - 1]!;
  } finally {
    for (const handle of handles) advapi32('int CloseServiceHandle(intptr_t)')(handle);
  }
}
