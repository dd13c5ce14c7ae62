packages:
  - packages/*
  - packages/lib/*
  - packages/dev/*
  - packages/nestjs/test/nest-11
  - deploy/examples/shop
onlyBuiltDependencies:
  - classic-level
  - '@swc/core'
# Their scripts print hints, or build what is already there as a binary.
ignoredBuiltDependencies:
  - '@bufbuild/buf'
  - '@parcel/watcher'
  - esbuild
  - koffi
  - msgpackr-extract
  - protobufjs
# `npm start` installs fewer packages than the other commands, which then add the rest.
confirmModulesPurge: false
patchedDependencies:
  # For its logger, which is not used here, Nest makes a date format and loads Node's `fetch`. Each adds about 30 ms to an agent's start.
  '@nestjs/common@12.9.0': packages/dev/tooling/patches/@nestjs__common@12.9.0.patch
# Without shell scripts around them, which take 8 ms of each call.
preferSymlinkedExecutables: true
# Otherwise the agent would get the optional parts of Nest that only `packages/nestjs` uses.
autoInstallPeers: false
dedupePeerDependents: false
