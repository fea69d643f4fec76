'use strict';
// The state shared by all test files. Jest gives each file its own modules, global object and copy of `process`.

const main = require('node:vm').runInThisContext('globalThis');

module.exports = {
  mainGlobal: main,
  mainProcess: main.process,
  shared: (main[Symbol.for(`polyqueue-test ${__dirname}`)] ??= {}),
};
