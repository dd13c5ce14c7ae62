import { advapi32, CURRENT_PROCESS, kernel32, koffi } from './api';
import { STATES, type ServiceState } from './service-state';

const OWN_PROCESS = 0x10;
const ACCEPTS_STOP_AND_SHUTDOWN = 5;
const [CONTROL_STOP, CONTROL_SHUTDOWN] = [1, 5];
const ERROR_SERVICE_SPECIFIC = 1066;
/** This covers the limits of a graceful leave and of the stop after it. */
const STOP_MS = 25_000;

/** Reports this process to the service manager, if that has started it. `stop` is called at most once. */
export function connectToManager(stop: () => void): void {
  const entry = koffi().struct('ServiceEntry', { name: 'str16', main: 'void *' });
  const table = koffi().as(
    [{ name: '', main: callback('void ServiceMain(uint32_t, void *)', () => serve(stop)) }, {}],
    koffi().pointer(entry),
  );
  // The call occupies a thread until the service has stopped. In a console, or below a wrapper such as NSSM, it fails at once.
  advapi32('int StartServiceCtrlDispatcherW(void *)').async(table, () => undefined);
}

function serve(stop: () => void): void {
  let isStopping = false;
  const handler = callback('void ServiceHandler(uint32_t)', (control) => {
    if (isStopping || (control !== CONTROL_STOP && control !== CONTROL_SHUTDOWN)) return;
    isStopping = true;
    report(service, 'StopPending');
    setImmediate(stop);
  });
  const service = advapi32('intptr_t RegisterServiceCtrlHandlerW(str16, void *)')('', handler);
  report(service, 'Running');
  process.once('exit', (code) => (code === 0 || isStopping ? report(service, 'Stopped', code) : fail(code)));
}

/**
 * Windows runs the recovery actions only for a process that ends without reporting a stop. An ordinary exit would wait forever for
 * the thread that the service manager occupies.
 */
function fail(exitCode: number): void {
  kernel32('int TerminateProcess(intptr_t, uint32_t)')(CURRENT_PROCESS, exitCode);
}

const callback = (declaration: string, run: (first: number) => void): unknown =>
  koffi().register(run, koffi().pointer(koffi().proto(declaration)));

function report(service: number, state: ServiceState, exitCode = 0): void {
  const accepted = state === 'Running' ? ACCEPTS_STOP_AND_SHUTDOWN : 0;
  const error = exitCode === 0 ? 0 : ERROR_SERVICE_SPECIFIC;
  const status = Uint32Array.of(OWN_PROCESS, STATES.indexOf(state) + 1, accepted, error, exitCode, 0, STOP_MS);
  advapi32('int SetServiceStatus(intptr_t, void *)')(service, status);
}
