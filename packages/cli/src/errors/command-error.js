'use strict';
Object.defineProperty(exports, '__esModule', { value: true });
exports.usageError = exports.withContext = exports.CommandError = void 0;
exports.expectArguments = expectArguments;
// Not from the index of the platform: that loads the logger and the metrics, which takes longer than a short command.
const command_error_1 = require('@tribune/platform/command-error');
var command_error_2 = require('@tribune/platform/command-error');
Object.defineProperty(exports, 'CommandError', {
  enumerable: true,
  get: function () {
    return command_error_2.CommandError;
  },
});
Object.defineProperty(exports, 'withContext', {
  enumerable: true,
  get: function () {
    return command_error_2.withContext;
  },
});
/** Wrong arguments: the message, then the command's help. */
const usageError = (message) => new command_error_1.CommandError(message, true);
exports.usageError = usageError;
/** Throws when there are more arguments than the command takes. */
function expectArguments(args, expected = 0) {
  if (args.length > expected)
    throw new command_error_1.CommandError(`Too many arguments (expected ${expected}, got ${args.length})`);
}
//# sourceMappingURL=command-error.js.map
