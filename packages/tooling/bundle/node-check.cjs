// Every program begins with this text. It is old JavaScript, so that old versions of Node get as far as the message.
var version = process.versions.node.split('.').map(Number);
if (!(version[0] > 22 || (version[0] === 22 && version[1] >= 2) || (version[0] === 20 && version[1] >= 19))) {
  console.error('Tribune needs Node 20.19 or a later 20, or 22.2 or later; this is ' + process.versions.node + '.');
  process.exit(1);
}
