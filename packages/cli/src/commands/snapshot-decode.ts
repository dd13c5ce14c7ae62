import { printJson, type Json } from '../json/exact-json';
import { command } from './command';
import { withSnapshotOf } from './snapshot';
import { identityFlags } from './snapshots/encryption-flags';
import { leftOutText, readSnapshot } from './snapshots/snapshot-file';
import { rowJson, rowsOf } from './snapshot-rows';

export const snapshotDecode = command({
  usage: 'snapshot decode [options] FILE',
  about: `  Decodes snapshot data and outputs a stream of line delimited JSON objects of the
  form:

      {"Type": "SnapshotHeader", "Data": {<snapshot header>}}
      {"Type": "<type name>", "Data": {<row>}}
      {"Type": "<type name>", "Data": {<row>}}`,
  api: 'none',
  flags: identityFlags,
  run: ({ flags, args, terminal }) =>
    withSnapshotOf(args, flags.identity, terminal, async (file) => {
      // First without output: the header comes first, and nothing of a damaged file is printed.
      const read = await readSnapshot('Error reading snapshot', file);
      const print = (Type: string, Data: Json): void => terminal.print(printJson({ Data, Type }));
      print('SnapshotHeader', read.meta as unknown as Json);
      await readSnapshot('Error extracting snapshot data', file, (chunk) => {
        for (const { type, row } of rowsOf(chunk)) print(type, rowJson(row));
      });
      const leftOut = leftOutText(read);
      if (leftOut) terminal.printError(leftOut);
      return 0;
    }),
});
