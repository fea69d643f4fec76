'use strict';

const { serverUrl } = require('./lib/bridge');
const { isolate } = require('./lib/environment');

/**
 * The globalSetup for Jest or Vitest. It provides one server for all worker processes until the runner exits, and hides
 * the developer's credentials from them, whatever a test file imports first.
 */
module.exports = function globalSetup() {
  process.env.POLYQUEUE_URL = serverUrl();
  isolate();
};
