export { RemoteExec } from './remote-exec/remote-exec';
export { WatchRunner } from './watches/watch-runner';
