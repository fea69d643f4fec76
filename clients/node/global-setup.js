'use strict';

const { serverUrl } = require('./lib/bridge');
const { isolate } = require('./lib/environment');

/**
 * The globalSetup of Jest or Vitest: starts one server for all of their processes, which ends with the runner. It also hides the
 * developer's credentials from them, whatever a test file imports first.
 */
module.exports = function globalSetup() {
  process.env.POLYQUEUE_URL = serverUrl();
  isolate();
};
