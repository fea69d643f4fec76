'use strict';

const { serverUrl } = require('./lib/bridge');
const { isolate } = require('./lib/environment');
const { chosenSettings } = require('./lib/settings');

/**
 * The globalSetup for Jest or Vitest. It provides one server for all worker processes until the runner exits, and hides
 * the developer's credentials from them, whatever a test file imports first.
 */
module.exports = function globalSetup() {
  process.env.POLYQUEUE_URL = serverUrl();
  process.env._POLYQUEUE_APPLIED = JSON.stringify(chosenSettings(process.env)); // so that workers do not warn of them
  isolate();
};
