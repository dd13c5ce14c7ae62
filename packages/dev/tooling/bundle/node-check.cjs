// Every program begins with this text. It is old JavaScript, so that old versions of Node get as far as the message.
if (parseInt(process.versions.node, 10) < 26) {
  console.error('Tribune needs Node 26 or later; this is ' + process.versions.node + '.');
  process.exit(1);
}
