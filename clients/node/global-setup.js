'use strict';

const { serverUrl } = require('./lib/bridge');
const { isolate } = require('./lib/environment');

/**
 * The globalSetup of Jest or Vitest: provides one server for all of their processes, until the runner ends. It also hides the
 * developer's credentials from them, whatever a test file imports first.
 */
module.exports = function globalSetup() {
  process.env.POLYQUEUE_URL = serverUrl();
  isolate();
};
