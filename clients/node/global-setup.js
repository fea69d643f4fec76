'use strict';

const { serverUrl } = require('./lib/bridge');

/** The globalSetup of Jest or Vitest: starts one server for all of their processes. It ends with the runner. */
module.exports = function globalSetup() {
  process.env.POLYQUEUE_URL = serverUrl();
};
