/** What differs between operating systems. The command line imports this without the rest of the package. */
export { protectDirectory, renameFile, renameFileSync, syncDirectory, syncFile } from './files';
export { hostId } from './host-id';
export { localSocket } from './local-socket';
export { openPage } from './open-page';
export { askToReload, shellCommand } from './programs';
export { ProcessTree } from './process-tree';
export { followServiceManager, serviceState } from './service-manager';
export { SYSTEM, SYSTEM_NAME } from './system';
