// These tests need a server at POLYQUEUE_URL, and "npm ci". OtherLanguagesIT runs them.
const { spawn } = require('node:child_process');
const { once } = require('node:events');
const fs = require('node:fs');
const { tmpdir } = require('node:os');
const path = require('node:path');

const PACKAGE = path.join(__dirname, '..');

/** A copy of test/project with more files, in which this package is installed. It is deleted after the test. */
function createProject(test, files) {
  const directory = fs.realpathSync(fs.mkdtempSync(path.join(tmpdir(), 'polyqueue-test-')));
  test.after(() => fs.rmSync(directory, { recursive: true }));
  const file = (...names) => path.join(directory, ...names);
  fs.cpSync(path.join(__dirname, 'project'), directory, { recursive: true });
  for (const name of ['package.json', ...require('../package.json').files]) {
    fs.cpSync(path.join(PACKAGE, name), file('node_modules/polyqueue-test', name), { recursive: true });
  }
  for (const name of ['jest', 'vitest', '@aws-sdk', '@jest', 'typescript', 'oci-common', 'oci-queue', '@alicloud']) {
    fs.symlinkSync(path.join(PACKAGE, 'node_modules', name), file('node_modules', name));
  }
  for (const [name, text] of Object.entries({ 'package.json': '{}', ...files })) {
    fs.mkdirSync(path.dirname(file(name)), { recursive: true });
    fs.writeFileSync(file(name), text, { mode: 0o755 });
  }
  return {
    directory,
    read: (name) => fs.readFileSync(file(name), 'utf8'),
    /** Runs Node, and resolves to how it ended and what it printed. */
    async node(args, variables) {
      const env = { ...process.env, NODE_TEST_CONTEXT: undefined, NO_COLOR: '1', ...variables };
      const child = spawn(process.execPath, args, { cwd: directory, env, detached: true, timeout: 300_000 });
      let output = '';
      for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
      const [status, signal] = await once(child, 'close');
      return { status, signal, output };
    },
  };
}

module.exports = { createProject, JEST: 'node_modules/jest/bin/jest.js', VITEST: 'node_modules/vitest/vitest.mjs' };
