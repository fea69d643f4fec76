'use strict';
// Jest gives each test file its own modules, its own global object and a copy of `process`. This is what they share.

const main = require('node:vm').runInThisContext('globalThis');

module.exports = {
  mainProcess: main.process,
  shared: (main[Symbol.for(`polyqueue-test ${__dirname}`)] ??= {}),
};
